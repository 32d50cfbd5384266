// The text of a step that outsiders read. It follows the box's proposal until somebody edits it.
import { computed, ref } from 'vue'
import type { Action, RecordView } from './types'

/** The text that a form asks for. It belongs to the step that is taken first, if that has one. */
export const answerOf = (record: RecordView, action: Action, first?: Action) =>
  first?.answer ?? action.answer ?? record.planned_answers?.[action.step]

/** `typed` gives what the form has in a field, or in "note". */
export function useAnswer(declared: Action['answer'], typed: (key: string) => unknown) {
  const edited = ref<string>()
  const text = computed({
    get: () => edited.value ?? (declared && declared.text + (declared.from ? (typed(declared.from) ?? '') : '')),
    set: (value) => { edited.value = value },
  })
  return { declared, edited, text }
}
