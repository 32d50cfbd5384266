<script setup lang="ts">
// Records one payment, in full or in part. The box files its proof and works out what is still owed.
import FieldInput from '../../forms/FieldInput.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import FormField from '../../kit/FormField.vue'
import { date } from '../../shared/format'
import { itemsOf } from '../../shared/group'
import { now } from '../../shared/live'
import type { Action, RecordView } from '../../shared/types'
import { nextItem, yuan } from './case'
import CaseDialog from './CaseDialog.vue'
import { useCaseForm } from './form'
import { chinese, t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const { fields, settlement, definition_version: version } = props.record
const at = `documents/performance_proof/${nextItem(props.record, 'performance_proof')}/`
const parties = itemsOf('parties', Object.keys(fields)).map((n) => {
  const [name, role] = [fields[`parties/${n}/name`], fields[`parties/${n}/role`]]
  return { item: String(n), role: role?.v, label: `${role?.text} ${name?.full ?? name?.v}` }
})
const form = useCaseForm(props.record, props.action, {
  route: 'payment',
  fields: [],
  values: { [`${at}amount`]: settlement?.next_amount, [`${at}performed_on`]: date(now()), [`${at}kind`]: chinese.receipt },
})
const { field, step } = form
const sides = [['payer', 'respondent'], ['payee', 'applicant']] as const
for (const [key, role] of sides) {
  const side = parties.filter((p) => p.role === role)
  if (side.length === 1) step.inputs.value[key] ??= side[0].item
}
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="t('pay')" :submit="t('pay')" :outcome="t('payFiles')"
    @done="emit('done', $event)" @close="emit('close')"
  >
    <p>{{ t('owed', { sum: yuan(settlement?.owed) }) }} <span class="soft">{{ t('payPart') }}</span></p>
    <div class="fields">
      <FieldInput class="first" v-bind="field(`${at}amount`, true)" />
      <FieldInput v-bind="field(`${at}performed_on`, true)" />
      <FieldInput v-bind="field(`${at}kind`, true)" />
      <FormField v-for="[key] in sides" :key="key" :label="t(key)" :control="`f-${key}`" :error="step.errors.value[key]">
        <ChoiceSelect
          :id="`f-${key}`" :model-value="step.inputs.value[key] as string" complete
          :choices="parties.map((p) => ({ value: p.item, text: p.label }))" @update:model-value="step.setInput(key, $event)"
        />
      </FormField>
      <FieldInput v-if="version >= 8" v-bind="field(`${at}remark`)" />
    </div>
  </CaseDialog>
</template>
