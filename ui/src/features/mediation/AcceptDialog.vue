<script setup lang="ts">
// Accepts a case: the parties and their consent, the violence check, the mediators and the meeting.
import { computed } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import FormField from '../../kit/FormField.vue'
import { itemsOf } from '../../shared/group'
import { useSession } from '../../shared/stores/session'
import type { Action, RecordView } from '../../shared/types'
import { aboutFacts } from './agreement'
import CaseDialog from './CaseDialog.vue'
import { ownField, useCaseForm } from './form'
import MeetingFields from './MeetingFields.vue'
import PartiesInput from './PartiesInput.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const session = useSession()
const { fields } = props.record

/** Each side that the case lacks gets an empty line. */
function missingSides() {
  const parties = itemsOf('parties', Object.keys(fields))
  const lacking = ['applicant', 'respondent'].filter((role) => !parties.some((n) => fields[`parties/${n}/role`]?.v === role))
  const first = Math.max(-1, ...parties) + 1
  return Object.fromEntries(lacking.flatMap((role, i) =>
    Object.entries({ role, kind: 'person', consent: 'asked' }).map(([key, v]) => [`parties/${first + i}/${key}`, v])))
}
// A conversion brings the desk's note for the facts, and the type "other" if the desk chose none. The mediator decides on both.
const converted = props.record.timeline.some((e) => e.step === 'take_from')
const deskNote = converted ? fields.facts?.v : undefined
const undecided = { ...(deskNote ? { facts: '' } : {}), ...(converted && fields.type?.v === '99' ? { type: '' } : {}) }
const folded = ['difficulty', 'restricted', 'moj_type', 'former_mediators']
const form = useCaseForm(props.record, props.action, {
  route: 'acceptance',
  fields: ['parties', 'type', 'facts', 'claims', 'violence_check', 'violence_reported', 'assigned', 'entrustment', ...folded],
  values: {
    ...missingSides(), ...undecided, ...(!fields.assigned && session.has('mediator') ? { assigned: [session.session!.user.id] } : {}),
  },
})
const { step, field, input, value } = form
const violent = computed(() => ['suspected', 'confirmed'].includes(value('violence_check') as string))
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="step.inputs.value.meet_at ? t('acceptAndMeet') : action.title"
    :outcome="t('acceptFiles')" @done="emit('done', $event)" @close="emit('close')"
  >
    <PartiesInput class="first" :form="form" consent />
    <p v-if="deskNote" class="note small">
      {{ t('deskNote') }}{{ deskNote }}
      <button v-if="!value('facts')" type="button" class="btn link small" @click="step.set('facts', deskNote)">{{ t('useNote') }}</button>
    </p>
    <div class="fields">
      <FieldInput v-bind="field('facts', true, { lines: 2 })" :aside="aboutFacts(value('facts'))" />
      <FieldInput v-bind="field('type', true)" />
      <FieldInput class="double" v-bind="field('claims', false, { lines: fields.claims ? 2 : 1 })" />
      <FieldInput v-if="fields.source?.v === 'court'" v-bind="field('entrustment', true)" />
    </div>
    <div class="fields">
      <FieldInput v-bind="field('violence_check', true)" />
      <FieldInput v-bind="field('assigned')" />
      <MeetingFields :form="form" :when="t('meetAt')" />
      <template v-if="violent">
        <p class="whole note">▲ {{ t('violence') }}</p>
        <FieldInput class="whole" v-bind="field('violence_reported', true)" />
      </template>
    </div>
    <details class="rest">
      <summary>{{ t('acceptRest') }}</summary>
      <div class="fields">
        <FieldInput v-for="key in folded" :key="key" v-bind="field(key)" />
        <FieldInput v-bind="input(ownField('start', 'time', t('acceptedAt')))" />
        <FormField class="whole" :label="t('note')" control="step-note">
          <textarea id="step-note" v-model="step.note.value" class="input" :rows="2" maxlength="4000" autocomplete="off" />
        </FormField>
      </div>
    </details>
  </CaseDialog>
</template>
