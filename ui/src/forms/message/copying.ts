// Copies a message for a chat, and tells the box only once it is on the clipboard.
import { ref, watch, type Ref } from 'vue'
import { sentence } from '../../shared/api'
import { copyTextOf } from '../../shared/copy'
import { t } from './words'

/** `field` shows the message, and `note` tells the box. */
export function useCopying(field: Readonly<Ref<HTMLTextAreaElement | null>>, message: () => string, note: () => Promise<unknown>) {
  const outcome = ref<{ text: string; failed?: boolean }>()
  watch(message, () => { outcome.value = undefined }) // The clipboard has the old one.

  /** For the field's `copy` event, which also comes when somebody copies all of it by hand. */
  let pressed = false
  function copiedByHand() {
    const { selectionStart, selectionEnd, value } = field.value!
    if (!pressed && selectionEnd - selectionStart === value.length) void copied()
  }
  async function copied() {
    outcome.value = { text: `✓ ${t('copied')}` }
    await note().catch((e: unknown) => { outcome.value = { text: `▲ ${t('notNoted', { why: sentence(e) })}`, failed: true } })
  }
  async function copy() {
    pressed = true
    const done = copyTextOf(field.value!)
    pressed = false
    if (done) await copied()
    else outcome.value = { text: `▲ ${t('notCopied')}`, failed: true }
  }
  return { outcome, copy, copiedByHand }
}
