<script setup lang="ts">
// Records that some of the debt was given up, or voids such a record.
import FieldInput from '../../forms/FieldInput.vue'
import FormField from '../../kit/FormField.vue'
import type { Given } from '../../shared/step'
import type { Action, RecordView } from '../../shared/types'
import { yuan } from './case'
import CaseDialog from './CaseDialog.vue'
import { ownField, useCaseForm } from './form'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action; given?: Given }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const { owed, waivers } = props.record.settlement!
const voided = waivers?.find((w) => w.number === props.given?.inputs?.void)
const form = useCaseForm(props.record, props.action, {
  route: 'waiver', fields: [], shape: (body) => ({ ...body, inputs: voided ? { void: voided.number } : body.inputs }),
})
const { input, step } = form
if (!voided) step.inputs.value.amount ??= owed
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="action.title" @done="emit('done', $event)" @close="emit('close')"
  >
    <p>{{ voided ? t('voidWaiverMeans', { sum: yuan(voided.amount) }) : t('owed', { sum: yuan(owed) }) }}</p>
    <div class="fields">
      <FieldInput v-if="!voided" v-bind="input(ownField('amount', 'money', t('waivedSum')), true)" />
      <FormField
        class="whole first" :label="voided ? t('whyVoid') : t('waivedHow')" control="step-note" :error="step.errors.value.note" required
      >
        <textarea id="step-note" v-model="step.note.value" class="input" :rows="2" maxlength="4000" autocomplete="off" />
      </FormField>
    </div>
  </CaseDialog>
</template>
