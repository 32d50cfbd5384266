<script setup lang="ts">
// Asks whether somebody is in danger, or whether this is an accusation, in whichever form the box would take the typed words for that.
// It listens to the whole page, so no form can forget it. A form says with data-kind what it writes, and with data-new that it registers.
// The questions come last in the form, so that they move nothing, or in its element with data-questions.
import { computed, onBeforeUnmount, ref, shallowRef } from 'vue'
import { api, type Answer } from '../../shared/api'
import { Delay } from '../../shared/pending'
import { allow, deny } from '../../shared/screening'
import { useSession } from '../../shared/stores/session'
import { t } from './words'

type Questions = Answer<'/screening', 'post'>
type Topic = keyof Questions

const topics: Topic[] = ['danger', 'accusation']
const pause = 400 // ms
const fields = 'textarea, input[type=text]:not([role=combobox]), input:not([type]):not([role=combobox])'
const session = useSession()
const form = shallowRef<HTMLElement>()
const place = computed(() => form.value?.closest('[data-form]')?.querySelector('[data-questions]') ?? form.value)
const questions = ref<Questions>({})
const answered = ref<Partial<Record<Topic, string[]>>>({})
const asking = new Delay('screening')

const textsOf = (within: HTMLElement) => Array.from(within.querySelectorAll<HTMLInputElement>(fields), (field) => field.value.trim())
  .filter((text) => /\D/.test(text)).slice(0, 100)

async function ask(within: HTMLElement) {
  const texts = textsOf(within)
  const about = (within.closest<HTMLElement>('[data-kind]') ?? within.querySelector<HTMLElement>('[data-kind]'))?.dataset
  const body = { texts, kind: about?.kind, new: about?.new !== undefined }
  // Without an answer from the box nothing is asked, and the write is screened all the same.
  const found = texts.length ? await api.post('/screening', { body }).catch(() => ({})) : {}
  if (within !== form.value) return
  questions.value = found
  if (!texts.length) forget()
}

/** forget ends the answers of a form that was sent or left, so that the same words are asked about again. */
function forget() {
  allow(Object.values(answered.value).flat())
  answered.value = {}
  questions.value = {}
}

/** typed also runs when the focus first enters a form, which may open with proposed words. */
function typed({ target, type }: Event) {
  if (!(target instanceof HTMLElement) || !target.matches(fields) || session.onlyAdmin || session.signInNeeded) return
  const within = target.closest<HTMLElement>('dialog') ?? target.closest<HTMLElement>('[data-new]')
    ?? target.closest<HTMLElement>('form, [data-form]') ?? (target.matches('textarea') ? target.closest('section') : null)
  if (!within || target.closest('[role=search]') || (type === 'focusin' && within === form.value)) return
  if (within !== form.value) forget()
  form.value = within
  if (type === 'input' || textsOf(within).length) asking.start(pause, () => ask(within))
}

/** A form that stays after sending empties its fields without an input event. */
function sent() {
  const within = form.value
  if (within && topics.some((topic) => questions.value[topic] || answered.value[topic])) asking.start(pause, () => ask(within))
}

function sayNo(topic: Topic) {
  const tokens = questions.value[topic]!.no
  deny(tokens)
  answered.value = { ...answered.value, [topic]: [...answered.value[topic] ?? [], ...tokens] }
  questions.value = { ...questions.value, [topic]: undefined }
  form.value?.querySelector<HTMLElement>('textarea')?.focus()
}

function takeBack(topic: Topic) {
  allow(answered.value[topic]!)
  answered.value = { ...answered.value, [topic]: undefined }
  void ask(form.value!)
}

document.addEventListener('input', typed)
document.addEventListener('focusin', typed, true)
document.addEventListener('written', sent)
onBeforeUnmount(() => {
  document.removeEventListener('input', typed)
  document.removeEventListener('focusin', typed, true)
  document.removeEventListener('written', sent)
  asking.cancel()
})
</script>

<template>
  <Teleport v-if="form && topics.some((topic) => questions[topic] || answered[topic])" :to="place">
    <div class="screening pile" role="status">
      <template v-for="topic in topics" :key="topic">
        <p v-if="questions[topic]" class="row note">
          <span class="ask">▲ {{ questions[topic].accused ? t(`accused.${topic}`) : t(`ask.${topic}`) }}</span>
          <button v-if="questions[topic].no.length" type="button" class="btn" @click="sayNo(topic)">{{ t(`no.${topic}`) }}</button>
        </p>
        <p v-else-if="answered[topic]" class="row note">
          <span class="ask">✓ {{ t(`denied.${topic}`) }}</span>
          <button type="button" class="btn link" @click="takeBack(topic)">{{ t('answerAgain') }}</button>
        </p>
      </template>
    </div>
  </Teleport>
</template>

<style scoped>
.screening { flex: none; grid-column: 1 / -1; gap: 6px; width: 100%; max-width: 880px; margin-top: 6px; }
.ask { flex: 1 1 200px; }
/* Below a long form on a small screen it could be missed. */
@media (max-width: 1000px) {
  form > .screening { position: sticky; bottom: 64px; z-index: 2; }
}
</style>
