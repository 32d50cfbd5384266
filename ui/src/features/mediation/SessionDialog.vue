<script setup lang="ts">
// Records a meeting. If the parties agreed, the same form drafts their agreement; if not, it arranges the next meeting.
import { computed } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { itemsOf } from '../../shared/group'
import { now } from '../../shared/live'
import type { Action, RecordView } from '../../shared/types'
import { agreementFields, inAgreement, isOral, shapeAgreement } from './agreement'
import AgreementFields from './AgreementFields.vue'
import CaseDialog from './CaseDialog.vue'
import CodeButtons from './CodeButtons.vue'
import DutyTicks from './DutyTicks.vue'
import { only, useCaseForm, type CaseForm } from './form'
import MeetingFields from './MeetingFields.vue'
import PartiesInput from './PartiesInput.vue'
import { chinese, t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const { fields, meet_at: arranged } = props.record
const held = itemsOf('sessions', Object.keys(fields))
const at = `sessions/${Math.max(-1, ...held) + 1}/`
const place = (arranged && fields.meet_place?.v) || fields[`sessions/${held[held.length - 1]}/place`]?.v
const everybody = chinese.participants(fields.assigned?.text ?? '')

const form: CaseForm = useCaseForm(props.record, props.action, {
  route: 'session',
  fields: ['parties', ...agreementFields],
  values: {
    [`${at}held_at`]: Math.min(arranged ?? Infinity, now()), [`${at}place`]: place, [`${at}participants`]: everybody, meet_place: place,
  },
  shape(body) {
    const inputs = only(body.inputs, (key) => !(agreed.value ? ['meet_at'] : ['oral', 'agreed_sum']).includes(key))
    const applies = (path: string) => (path === 'meet_place' ? !!inputs.meet_at : agreed.value || !inAgreement(path))
    const shaped = { ...body, inputs, fields: only(body.fields, applies) }
    return agreed.value ? shapeAgreement(form, shaped) : shaped
  },
})
const { step, field, value } = form
const result = computed(() => value(`${at}result`))
const agreed = computed(() => result.value === 'agreed')
/** The form cannot know who came to a meeting that somebody missed. */
function setResult(path: string, to: unknown) {
  step.set(path, to)
  if (to === 'absent' && value(`${at}participants`) === everybody) step.set(`${at}participants`, '')
}
const submit = computed(() => (!agreed.value ? props.action.title : isOral(form) ? t('recordOral') : t('recordAndDraft')))
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" :submit="submit"
    :outcome="agreed && !isOral(form) ? t('signNext') : t('sessionFiles')" @done="emit('done', $event)" @close="emit('close')"
  >
    <div class="fields">
      <FieldInput v-bind="field(`${at}held_at`, true)" />
      <FieldInput v-bind="field(`${at}place`, true)" />
      <FieldInput v-bind="field(`${at}participants`)" />
      <FieldInput v-bind="field(`${at}invited`, false, { title: { zh: t('invited'), en: t('invited') } })" />
      <FieldInput v-if="value(`${at}invited`)" class="whole" v-bind="field(`${at}invited_consent`, true)" />
      <FieldInput class="first" v-bind="field(`${at}content`, true, { lines: 3 })" />
    </div>
    <DutyTicks :form="form" :required="agreed && !isOral(form)" />
    <details class="rest">
      <summary>{{ t('sessionRest') }}</summary>
      <div class="fields"><FieldInput v-bind="field(`${at}form`)" /></div>
    </details>
    <div class="fields">
      <CodeButtons v-bind="{ ...field(`${at}result`, true), onChange: setResult }" />
      <MeetingFields v-if="result && !agreed" :form="form" :when="t('meetAgain')" />
    </div>
    <details class="rest" :open="agreed || !!step.inputs.value.identity_checked">
      <summary>{{ t('parties') }}</summary>
      <PartiesInput :form="form" />
    </details>
    <template v-if="agreed">
      <h3>{{ t('agreement') }}</h3>
      <AgreementFields :form="form" />
    </template>
  </CaseDialog>
</template>
