// What the unit will read of a call that is still being typed. The box is asked with every change, without a pause,
// so its proposal is on the screen before a finger reaches the key that dispatches.
import { computed, ref, shallowRef, watch, type Ref } from 'vue'
import { api } from '../api'
import { useWording, type Offer } from '../wording'
import { withoutEmpty, type Form, type Values } from './form'
import { dispatchStep } from './kinds'

export type CallWording = ReturnType<typeof useCallWording>

const patience = 3000 // ms, after which a call goes without a wording

/** Whether a text holds only what stands in the form, so that whoever typed it has seen all of it. */
export function isTyped(text: string, values: Values) {
  const typed = Object.values(values).filter((value) => typeof value === 'string')
  return text.split('\n').every((line) => typed.some((value) => value.includes(line.trim())))
}

/** `unit` is the one that was chosen from the whole list. */
export function useCallWording({ kind, values }: Pick<Form, 'kind' | 'values'>, unit: Readonly<Ref<string | undefined>>) {
  const answer = shallowRef<Offer>()
  const offer = computed(() => (answer.value?.steps.includes('dispatch') ? answer.value : undefined))
  const wording = useWording(offer, () => (unit.value ? [unit.value] : []))
  /** The box gave no proposal for the form as it stands. */
  const failed = ref(false)
  /** Units read a matter of this kind as it is. */
  const needless = computed(() => !!answer.value && !offer.value)
  const request = computed(() =>
    (kind.value && dispatchStep(kind.value) ? JSON.stringify({ kind: kind.value.id, fields: withoutEmpty(values.value) }) : ''))
  let answered = ''
  let asking: Promise<void> | undefined

  async function ask() {
    const asked = request.value
    const giveUp = new AbortController()
    const timer = window.setTimeout(() => giveUp.abort(), patience)
    // Without an answer the form says so, and no earlier proposal stays.
    answer.value = asked ? await api.post('/wording', { body: JSON.parse(asked), signal: giveUp.signal }).catch(() => undefined) : undefined
    clearTimeout(timer)
    failed.value = !!asked && !answer.value
    answered = asked
  }
  /** catchUp ends when the proposal is that of the form as it stands. One request is on its way at a time. */
  async function catchUp() {
    while (answered !== request.value) await (asking ??= ask().finally(() => { asking = undefined }))
  }
  watch(request, catchUp, { immediate: true, flush: 'post' })

  /** look notes the text on the screen when a key is pressed. Its result waits for the text to send, and says if that is unseen. */
  function look() {
    const seen = wording.text.value
    return async () => {
      await catchUp()
      const text = wording.text.value
      return wording.edited.value === undefined && text !== seen && !!text && !isTyped(text, values.value)
    }
  }
  /** What goes with the dispatch to a unit. */
  const said = (to: string) =>
    (needless.value ? {} : { wording: wording.text.value.trim() || undefined, contact: wording.givesContact([to]) })
  return { ...wording, failed, needless, look, said }
}
