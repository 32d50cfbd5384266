<script setup lang="ts">
// The end of a case in one form: the return visit with the performance, closing, and the archive.
import { computed, ref } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { date } from '../../shared/format'
import { now } from '../../shared/live'
import type { Action, RecordView } from '../../shared/types'
import { likelyPerformedOn, nextItem, offers } from './case'
import CaseDialog from './CaseDialog.vue'
import CodeButtons from './CodeButtons.vue'
import { only, useCaseForm } from './form'
import RestQuestion from './RestQuestion.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView; action: Action }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const { fields, state, dossier, settlement, definition_version: version } = props.record
const visits = props.action.step === 'follow_up'
const at = `documents/follow_up/${nextItem(props.record, 'follow_up')}/`
const ticks = state === 'closed' ? [] : ['typical', 'prevented_crime', 'prevented_petition']
const pages = 'documents/back_cover/0/pages'
const lacking = dossier?.missing ?? []
const countsPages = version < 7 && lacking.some((m) => m.path === 'documents/back_cover') // Later, the bound dossier counts them.
const missing = lacking.filter((m) => !['documents/back_cover', 'retention'].includes(m.path ?? ''))
const mayPerform = offers(props.record, 'perform')
const whole = ref(true)
const rest = settlement?.owed ?? 0
const performed = state === 'performed' && !!fields.performed_on

const form = useCaseForm(props.record, props.action, {
  route: 'closing',
  fields: ticks,
  values: {
    retention: fields.retention?.v,
    ...(visits && { [`${at}visited_on`]: date(now()), performed_on: likelyPerformedOn(props.record) }),
    ...(visits && performed && { [`${at}result`]: 'performed' }),
  },
  shape(body) {
    const archive = whole.value && archives.value
    const close = archive || props.action.step === 'close'
    const applies = (path: string) => (path === 'performed_on' ? performs.value : path === pages ? archive : path.startsWith(at) || close)
    const answer = performs.value ? body.inputs.rest : undefined
    const note = answer === 'waived' ? body.note : ''
    return { ...body, fields: only(body.fields, applies), inputs: { archive, close, rest: answer }, note }
  },
})
const { field, value } = form
const kept = computed<boolean>(() => visits && value(`${at}result`) === 'performed')
const performs = computed<boolean>(() => kept.value && mayPerform && (!rest || !!form.step.inputs.value.rest))
const ends = computed<boolean>(() => !visits || state === 'closed' || performs.value || (kept.value && performed))
const archives = computed<boolean>(() => ends.value && (!missing.length || (!visits && state === 'closed')))
const buttons = computed(() => {
  if (!archives.value) return { submit: props.action.title }
  if (visits) return { submit: t('visitAndArchive'), lesser: t('visitOnly') }
  return state === 'closed' ? { submit: t('archive') } : { submit: t('closeAndArchive'), lesser: t('closeOnly') }
})
</script>

<template>
  <CaseDialog
    :form="form" :record="record" :title="action.title" v-bind="buttons" :outcome="archives ? t('archiveGives') : ''" :closes="ends"
    @chosen="whole = $event" @done="emit('done', $event)" @close="emit('close')"
  >
    <div v-if="visits" class="fields">
      <CodeButtons v-bind="field(`${at}result`, true)" />
      <FieldInput v-bind="field(`${at}visited_on`, true)" />
      <FieldInput v-bind="field(`${at}rating`)" />
      <FieldInput class="first" v-bind="field(`${at}content`, true, { lines: 3 })" />
      <RestQuestion v-if="kept && mayPerform && rest" :form="form" :owed="rest" />
      <FieldInput v-if="performs" v-bind="field('performed_on', true)" />
    </div>
    <template v-if="ends">
      <h3 v-if="visits">{{ t('archive') }}</h3>
      <div v-if="missing.length" class="note">
        <b>{{ t('lacks') }}</b>
        <p v-for="m in missing" :key="m.message">{{ m.message }}</p>
      </div>
      <div v-if="archives || !visits" class="fields">
        <CodeButtons v-if="archives" :class="{ first: !visits }" v-bind="field('retention', true)" />
        <FieldInput v-if="archives && countsPages" v-bind="field(pages, true)" />
        <div class="whole row"><FieldInput v-for="key in ticks" :key="key" v-bind="field(key)" /></div>
      </div>
    </template>
  </CaseDialog>
</template>
