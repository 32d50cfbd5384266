<script setup lang="ts">
// Ends a case without an agreement. The same form issues the notice, closes the case and files its dossier.
import { computed, ref } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import FormField from '../../kit/FormField.vue'
import { itemsOf } from '../../shared/group'
import type { Action, RecordView } from '../../shared/types'
import { offers } from './case'
import CaseDialog from './CaseDialog.vue'
import CodeButtons from './CodeButtons.vue'
import DutyTicks from './DutyTicks.vue'
import { only, useCaseForm, type CaseForm } from './form'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const { fields, definition_version: version } = props.record
const opened = props.action.step
const givesUp = ['fail', 'terminate'].includes(opened)
const notifies = givesUp || opened === 'notify_end'
const hasDossier = !['send_back', 'cancel'].includes(opened)
const results = itemsOf('sessions', Object.keys(fields)).map((n) => fields[`sessions/${n}/result`]?.v)
const met = results.some((result) => result !== 'absent')
/** Before version 8, a mistake is a reason to withdraw. */
const reasons = opened === 'withdraw' && (version >= 8 || results.length) ? new Set(['settled', 'request', 'other']) : undefined
const whole = ref(true)

/** Mediation has failed if the parties met and could not agree. For any other reason it is terminated. */
function taken(): string {
  const disagreed = ['difference', 'period', 'unsigned', 'impossible'].includes(form.value('end_reason') as string)
  return !givesUp ? opened : met && disagreed && offers(props.record, 'fail') ? 'fail' : 'terminate'
}
const form: CaseForm = useCaseForm(props.record, props.action, {
  route: 'ending',
  fields: givesUp ? ['end_reason', 'remedies'] : [],
  values: {
    ...(hasDossier && { retention: fields.retention?.v ?? 'y5' }),
    ...(givesUp && !fields.remedies ? { remedies: ['lawsuit', 'arbitration', 'administrative'] } : {}),
  },
  tells: () => (mistaken.value ? 'cancel' : taken()),
  shape: (body) => ({
    ...body,
    fields: only(body.fields, (path) => whole.value || path !== 'retention'),
    inputs: { ...body.inputs, step: taken(), ...(hasDossier && { archive: whole.value }) },
  }),
})
const { step, field, input } = form
const mistaken = computed<boolean>(() => step.inputs.value.reason === 'mistake')
const noteTitle = computed(() => (opened === 'reject' ? t('whyRejected') : !hasDossier || mistaken.value ? t('whyReturned') : t('note')))
const outcome = !hasDossier ? t('noDossier') : notifies || opened === 'reject' ? t('noticeAndFiles') : t('endingFiles')
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="action.title" :lesser="givesUp ? t('keepOpen') : undefined"
    :outcome="outcome" :closes="hasDossier && !mistaken" @chosen="whole = $event" @done="emit('done', $event)" @close="emit('close')"
  >
    <div class="fields">
      <template v-if="givesUp">
        <FieldInput class="double" v-bind="field('end_reason', true)" />
        <FieldInput class="double" v-bind="field('remedies', true)" />
      </template>
      <CodeButtons v-for="reason in step.extra" :key="reason.key" class="whole" v-bind="input(reason, true)" :only="reasons" />
      <FormField
        v-if="action.note" class="whole first" :label="noteTitle" control="step-note" :required="action.note === 'required'"
        :error="step.errors.value.note"
      >
        <textarea id="step-note" v-model="step.note.value" class="input" :rows="2" maxlength="4000" autocomplete="off" />
      </FormField>
      <CodeButtons v-if="hasDossier" v-bind="field('retention', true)" />
    </div>
    <DutyTicks v-if="notifies && met" :form="form" :required="false" />
  </CaseDialog>
</template>
