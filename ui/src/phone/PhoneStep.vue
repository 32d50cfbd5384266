<script setup lang="ts">
// The form of a step, with the phone's own controls.
import { computed, ref, shallowRef, watch } from 'vue'
import WordsFirst from '../forms/screening/WordsFirst.vue'
import StepAnswer from '../forms/StepAnswer.vue'
import StepIntro from '../forms/StepIntro.vue'
import { useStepLayout } from '../forms/steplayout'
import StepNotes from '../forms/StepNotes.vue'
import StepPhrases from '../forms/StepPhrases.vue'
import { slots } from '../forms/stepslots'
import WordingBox from '../forms/wording/WordingBox.vue'
import FeatureSlot from '../kit/FeatureSlot.vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { after } from '../shared/photos'
import { useStep, type Given } from '../shared/step'
import { storyOf } from '../shared/story'
import type { Action, RecordView } from '../shared/types'
import type { Attachment } from '../shared/offline/outbox'
import PhotoPicker from '../shared/offline/PhotoPicker.vue'
import { deliver } from '../shared/offline/post'
import { t } from '../shared/offline/words'
import PhoneAskList from './PhoneAskList.vue'
import PhoneField from './PhoneField.vue'

const props = defineProps<{ record: RecordView; action: Action; given?: Given; mayAttach?: boolean }>()
/** `waits` tells that the step is in the outbox, and has not reached the box. */
const emit = defineEmits<{ done: [after: RecordView, waits: boolean]; close: [] }>()
const files = shallowRef<Attachment[]>([])
const picker = ref<InstanceType<typeof PhotoPicker>>()
/** ends: the step says what was done, so its pictures are those of afterwards. */
const ends = props.action.fields?.some((f) => f.key === 'result')
const opened = props.record
const step = useStep(opened, props.action, props.given, (parcel) => deliver(parcel, files.value))
const { inputs, note, errors, changes, busy } = step
const { declared, text: answer } = step.answer
const { offer } = step.wording
watch(() => props.record, step.wording.follow)
const layout = useStepLayout(step, opened, props.action, props.given)
const { main, folded, unfolded, restTitle, propsOf, textOf, answerLast, noteTitle, reviewed, title, final } = layout
const late = ref(false) // it was not just now
async function send() {
  const r = (await picker.value?.ready()) !== false && (await step.send(send))
  if (r) emit('done', r, r === opened)
}
/** What was typed into a form that was refused. It may be a cry for help. */
const heldUp = computed(() => {
  if (!Object.keys(errors.value).length) return ''
  const typed = Object.entries(step.values.value).filter(([path, v]) => v !== opened.fields[path]?.v)
  return [storyOf(step.kind, Object.fromEntries(typed)), note.value].join('\n').trim()
})
function sendTo(unit: string) {
  step.setInput('to', unit)
  void send()
}
const dispatches = props.action.holder === 'to' && !step.accusing
const context = computed(() => ({
  record: props.record, action: props.action, asks: step.asks.value, take: step.take, sendTo: dispatches ? sendTo : undefined,
}))
void step.narrow()
</script>

<template>
  <ModalDialog class="step" :title="title" @close="emit('close')">
    <form id="p-step" class="stack" :data-kind="record.kind" autocomplete="off" novalidate @submit.prevent="send">
      <StepIntro
        :about="record.title || record.heading" :record="record" :action="action" :accusing="step.accusing" :danger="step.danger"
        :reviewed="reviewed"
      />
      <WordingBox v-if="offer" :wording="step.wording" :rows="4" :hint="offer.hint" :error="errors.wording" />
      <FeatureSlot v-if="dispatches" at="units" :slots="slots" :context="context" />
      <PhoneAskList v-if="step.documents && !step.documents.hidden" :ask="step.documents" :step="step" />
      <PhoneField v-for="item in main" :key="item.path" v-bind="propsOf(item)">
        <template #below="{ id }"><StepPhrases :field="id" v-bind="textOf(item)" /></template>
      </PhoneField>
      <PhoneAskList v-for="ask in step.lists" :key="ask.key" :ask="ask" :step="step" />
      <StepAnswer v-if="declared && !answerLast" v-model="answer" :declared="declared" :error="errors.answer" />
      <div v-if="action.note" class="field" :class="{ 'is-error': errors.note }">
        <label for="p-note">
          {{ noteTitle }}<b v-if="action.note === 'required'" class="red"> *</b>
        </label>
        <textarea id="p-note" v-model="note" rows="3" :required="action.note === 'required'" />
        <StepPhrases v-model="note" field="p-note" />
        <p v-if="errors.note" class="error">{{ errors.note }}</p>
      </div>
      <StepAnswer v-if="declared && answerLast" v-model="answer" :declared="declared" :error="errors.answer" />
      <PhotoPicker
        v-if="mayAttach && (ends || action.note === 'required')" ref="picker" v-model="files"
        :prefix="ends ? after : ''" :label="ends ? t('afterPhoto') : undefined"
      />
      <details v-if="folded.length" class="rest" :open="unfolded" @toggle="unfolded = ($event.target as HTMLDetailsElement).open">
        <summary>{{ restTitle }}</summary>
        <div class="stack"><PhoneField v-for="item in folded" :key="item.path" v-bind="propsOf(item)" /></div>
      </details>
      <PhoneField
        v-if="step.whenField && (late || inputs.start)" :field="step.whenField" path="start" :values="inputs" :errors="errors"
        @change="step.setInput"
      />
      <button v-else-if="step.whenField" type="button" class="btn link" @click="late = true">{{ t('step.late') }}</button>
    </form>
    <template #footer>
      <p v-if="final" class="soft small final">{{ final }}</p>
      <button type="button" class="btn" @click="emit('close')">{{ changes.length ? t('step.drop') : t('common.cancel') }}</button>
      <button type="submit" form="p-step" class="btn main grow" :disabled="busy">{{ changes.length ? t('step.again') : title }}</button>
    </template>
    <template #notes>
      <StepNotes :step="step" :action="action" :given="given">
        <WordsFirst v-if="heldUp" :record="record" :words="heldUp" />
        <FeatureSlot at="notes" :slots="slots" :context="context" />
      </StepNotes>
    </template>
  </ModalDialog>
</template>

<style scoped>
.final { width: 100%; }
</style>
