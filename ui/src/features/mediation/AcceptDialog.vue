<script setup lang="ts">
// Accepts a case: the parties and their consent, the violence check, the mediators and the meeting.
import { computed } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { itemsOf } from '../../shared/group'
import { useSession } from '../../shared/stores/session'
import type { Action, RecordView } from '../../shared/types'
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
const folded = ['difficulty', 'restricted', 'moj_type', 'former_mediators']
const form = useCaseForm(props.record, props.action, {
  route: 'acceptance',
  fields: ['parties', 'type', 'facts', 'claims', 'violence_check', 'violence_reported', 'assigned', 'entrustment', ...folded],
  values: { ...missingSides(), ...(!fields.assigned && session.has('mediator') ? { assigned: [session.session!.user.id] } : {}) },
})
const { step, field, input, value } = form
const violent = computed(() => ['suspected', 'confirmed'].includes(value('violence_check') as string))
const lacks = (key: string) => !fields[key] || (key === 'type' && fields.type.v === '99')
const known = ['type', 'facts', 'claims'].filter((key) => !lacks(key))
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="step.inputs.value.meet_at ? t('acceptAndMeet') : action.title"
    :outcome="t('acceptFiles')" @done="emit('done', $event)" @close="emit('close')"
  >
    <PartiesInput class="first" :form="form" :in-line="['name', 'role', 'phone', 'consent']" />
    <div class="fields">
      <FieldInput v-if="lacks('facts')" v-bind="field('facts', true, { lines: 2 })" />
      <FieldInput v-if="lacks('type')" v-bind="field('type', true)" />
      <FieldInput v-if="lacks('claims')" class="double" v-bind="field('claims', false, { lines: 1 })" />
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
        <FieldInput v-for="key in [...known, ...folded]" :key="key" v-bind="field(key)" />
        <FieldInput v-bind="input(ownField('start', 'time', t('acceptedAt')))" />
        <el-form-item class="whole" :label="t('note')" label-for="step-note">
          <el-input id="step-note" v-model="step.note.value" type="textarea" :rows="2" maxlength="4000" />
        </el-form-item>
      </div>
    </details>
  </CaseDialog>
</template>
