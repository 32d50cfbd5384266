<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef, watch } from 'vue'
import FeatureSlot from '../kit/FeatureSlot.vue'
import FormField from '../kit/FormField.vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { say } from '../shared/i18n'
import { useStep, type Given, type StepBody } from '../shared/step'
import type { Action, RecordView } from '../shared/types'
import AskList from './AskList.vue'
import FieldInput from './FieldInput.vue'
import ResultPhotos from './ResultPhotos.vue'
import StepAnswer from './StepAnswer.vue'
import StepIntro from './StepIntro.vue'
import { useStepLayout } from './steplayout'
import StepNotes from './StepNotes.vue'
import StepPhrases from './StepPhrases.vue'
import { slots } from './stepslots'
import { useAcceptKey, useSubmitKey } from './submitkey'
import WordingBox from './wording/WordingBox.vue'
import { t } from './words'

// With `alike` the step is for so many matters: what was said is handed over.
const props = defineProps<{ record: RecordView; action: Action; given?: Given; alike?: number }>()
const emit = defineEmits<{ done: [after: RecordView, title?: string]; instead: [Action]; said: [StepBody]; close: [] }>()
const step = useStep(props.record, props.action, props.given)
const { inputs, note, errors, changes, busy } = step
const { declared, text: answer } = step.answer
const { offer } = step.wording
const layout = useStepLayout(step, props.record, props.action, props.given)
const { main, folded, unfolded, propsOf, textOf, answerLast, noteTitle, reviewed, title, final } = layout
const about = props.alike ? t('bulk.count', { n: props.alike }) : [props.record.number, props.record.title].filter(Boolean).join(' ')
defineExpose({ inputs })
const body = ref<HTMLElement>()
const late = ref(false) // it was not just now
watch(() => props.record, step.moved)
const fitting = 'input:not([type=hidden]), textarea, select'
onMounted(() => nextTick(() => (body.value?.querySelector<HTMLElement>(fitting) ?? document.getElementById('step-wording'))?.focus()))

function sendTo(unit: string) {
  step.setInput('to', unit)
  void send()
}
const dispatches = props.action.holder === 'to' && !props.alike && !step.accusing
const context = computed(() => ({
  record: props.record, action: props.action, asks: step.asks.value, take: step.take, sendTo: dispatches ? sendTo : undefined,
}))

// Whoever checks a result has three ways on, each with its button.
const checks = props.action.step === 'verify' && !props.alike
const redo = checks && props.record.actions.find((a) => a.step === 'reopen' && a.allowed)
const closing = checks && step.lists.find((ask) => ask.key === 'then')?.choices?.find((choice) => choice.value === 'close')
const lists = step.lists.filter((ask) => !closing || ask.key !== 'then')

const takesPhotos = props.action.step === 'resolve' && !props.alike && step.kind.steps.some((s) => s.effect === 'attach')
const photos = shallowRef<InstanceType<typeof ResultPhotos>>()
const attaching = ref(false)
const addToResult = (text: string) => step.set('result', [step.values.value.result, text].filter(Boolean).join('\n'))
/** Photos go first, so that no result stands without them. */
async function attachPhotos(): Promise<boolean> {
  if (!photos.value) return true
  if (attaching.value || !step.said()) return false
  attaching.value = true
  return photos.value.attach().finally(() => { attaching.value = false })
}

async function send(close = false) {
  if (props.alike) {
    const body = step.said()
    if (body) {
      step.forget()
      emit('said', body)
    }
    return
  }
  if (closing) inputs.value.then = close ? closing.value : undefined
  const r = (await attachPhotos()) && (await step.send(() => send(close)))
  if (r) emit('done', r, closing && close ? closing.title : undefined)
}
useSubmitKey(send)
useAcceptKey(step.protect)
if (!props.alike) void step.narrow()
</script>

<template>
  <ModalDialog class="step" wide :title="title" @close="emit('close')">
    <form class="pile" @submit.prevent>
      <StepIntro
        :about="about" :record="alike ? undefined : record" :action="action" :accusing="step.accusing" :danger="step.danger"
        :reviewed="alike ? [] : reviewed"
      />
      <WordingBox v-if="offer" :wording="step.wording" :hint="offer.hint" :error="errors.wording" />
      <FeatureSlot v-if="dispatches" at="units" :slots="slots" :context="context" />
      <div ref="body" class="fields" :data-kind="record.kind">
        <AskList v-if="step.documents && !step.documents.hidden" :ask="step.documents" :step="step" />

        <FieldInput v-for="item in main" :key="item.path" v-bind="propsOf(item)">
          <template #below="{ id }"><StepPhrases :field="id" v-bind="textOf(item)" /></template>
        </FieldInput>

        <ResultPhotos v-if="takesPhotos" ref="photos" class="whole" :record="record.id" @text="addToResult" />
        <AskList v-for="ask in lists" :key="ask.key" :ask="ask" :step="step" />

        <StepAnswer v-if="declared && !answerLast" v-model="answer" :declared="declared" :error="errors.answer" />
        <FormField
          v-if="action.note" class="whole" :label="noteTitle" control="step-note" :required="action.note === 'required'"
          :error="errors.note"
        >
          <textarea
            id="step-note" v-model="note" class="input" :rows="action.note === 'required' ? 3 : 2" maxlength="4000" autocomplete="off"
          />
          <StepPhrases v-model="note" field="step-note" />
        </FormField>
        <StepAnswer v-if="declared && answerLast" v-model="answer" :declared="declared" :error="errors.answer" />
      </div>
      <slot />
      <details v-if="folded.length" class="rest" :open="unfolded" @toggle="unfolded = ($event.target as HTMLDetailsElement).open">
        <summary>
          {{ t('rest') }} <span class="soft small">{{ folded.map((item) => say(item.field.title)).join(t('mark.and')) }}</span>
        </summary>
        <div class="fields"><FieldInput v-for="item in folded" :key="item.path" v-bind="propsOf(item)" /></div>
      </details>
      <div v-if="step.whenField && (late || inputs.start)" class="fields">
        <FieldInput :field="step.whenField" path="start" :values="inputs" :errors="errors" @change="step.setInput" />
      </div>
    </form>
    <template #footer>
      <button v-if="step.whenField && !late && !inputs.start" type="button" class="btn link late" @click="late = true">
        {{ t('step.late') }}
      </button>
      <span class="grow soft small right">{{ final }}</span>
      <button type="button" class="btn" @click="emit('close')">{{ changes.length ? t('step.drop') : t('common.cancel') }}</button>
      <button v-if="redo" type="button" class="btn" @click="emit('instead', redo)">{{ redo.title }}</button>
      <button v-if="closing" type="button" class="btn" :aria-busy="busy" @click="send(true)">{{ closing.title }}</button>
      <button
        type="button" class="btn send" :class="action.effect === 'erase' ? 'danger' : 'main'" :aria-busy="busy || attaching" @click="send()"
      >
        {{ changes.length ? t('step.again') : title }} <kbd>Ctrl+Enter</kbd>
      </button>
    </template>
    <template #notes>
      <StepNotes :step="step" :action="action" :given="given">
        <FeatureSlot v-if="!alike" at="notes" :slots="slots" :context="context" />
      </StepNotes>
    </template>
  </ModalDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(240px, 1fr)); gap: 22px 16px; padding-bottom: 10px; }
/* A field's error stands in the gap below it. */
.fields > .form-field :deep(.field-error) { position: absolute; z-index: 1; padding-top: 2px; background: var(--card); }
.whole { grid-column: 1 / -1; }
small { margin-left: 6px; font-size: 13px; font-weight: 400; }
summary { padding-bottom: 6px; color: var(--brand); cursor: pointer; }
.late { padding: 4px 0; }
.grow { flex-basis: auto; }
</style>
