// Arranges the form of a step: what is required comes first, and what is optional or already known is folded away.
import { computed, ref, watch } from 'vue'
import { accusedField } from '../shared/accuse'
import { judged } from '../shared/gates'
import type { Asked, Given, useStep } from '../shared/step'
import type { Action, RecordView } from '../shared/types'
import { canUndo } from './oneclick'
import { t } from './words'

/** A field of the matter, or an input of the step. */
export type Item = Asked & { input?: boolean }
const fewestFolded = 3
const alwaysAsked = ['text', 'group', 'bool'] // What stands there may not be what the step has to say.

export function useStepLayout(step: ReturnType<typeof useStep>, record: RecordView, action: Action, given: Given = {}) {
  const definition = step.kind.steps.find((s) => s.id === action.step)
  const items = computed<Item[]>(() => [
    ...step.asked.value,
    ...step.documentFields.value,
    ...step.extra.map((field) => ({ path: field.key, field, required: !!field.required, input: true })),
  ])
  const known = (item: Item) => !item.input && !!record.fields[item.path] && !alwaysAsked.includes(item.field.type)
  const gates = judged(step.kind, definition)
  const needed = (item: Item) =>
    ((item.required || gates.includes(item.path)) && !known(item)) || item.field.type === 'money' || item.path in (given.values ?? {}) ||
    (!!step.accusing && [accusedField, 'assigned'].includes(item.path)) || (!!step.danger && item.path === 'urgency')

  // Each field gets its place when the form opens, so that none moves while somebody types.
  const atFirst = items.value
  const asksSomething = action.note === 'required' || !!given.review?.length || atFirst.some((item) => item.required && needed(item))
  const optional = atFirst.filter((item) => !needed(item)).map((item) => item.path)
  const folds = !!definition?.to && asksSomething && optional.length >= fewestFolded
  const leading = step.documents || action.effect === 'amend' ? [] : atFirst.filter((item) => item.required).map((item) => item.path)
  const position = (item: Item) => (leading.includes(item.path) ? 0 : atFirst.some((x) => x.path === item.path) || !definition?.to ? 1 : 2)
  const ordered = computed(() => [...items.value].sort((a, b) => position(a) - position(b)))
  const inFold = (item: Item) => folds && (optional.includes(item.path) || position(item) === 2)
  const main = computed(() => ordered.value.filter((item) => !inFold(item)))
  const folded = computed(() => ordered.value.filter(inFold))
  /** The text that leaves stands below the input that it follows. */
  const answerLast = step.answer.declared?.from === 'note'
  const noteTitle = action.note_title ?? t(step.answer.declared && !answerLast ? 'innerNote' : 'step.note')
  const unfolded = ref(false)
  const wrong = (item: Item) => Object.keys(step.errors.value).some((path) => path.split('/')[0] === item.path)
  watch(() => folded.value.some((item) => wrong(item) || position(item) === 2), (must) => { unfolded.value ||= must })

  /** The props of an item's field. */
  const propsOf = (item: Item) => ({
    only: item.input ? step.valid.value[item.path] : undefined,
    field: item.field, path: item.path, required: item.required, brief: item.brief, errors: step.errors.value,
    values: item.input ? step.inputs.value : step.values.value,
    standing: item.input ? undefined : record.fields,
    onChange: item.input ? step.setInput : step.set,
  })
  /** The model of an item's text. */
  function textOf(item: Item) {
    const { values, onChange } = propsOf(item)
    return { modelValue: values[item.path] as string | undefined, 'onUpdate:modelValue': (text?: string) => onChange(item.path, text) }
  }
  const reviewed = step.kind.fields
    .filter((f) => (given.review ?? (['verify', 'reopen'].includes(action.step) ? ['result'] : [])).includes(f.key) && record.fields[f.key])
    .map((field) => ({ field, value: record.fields[field.key] }))
  // Erasing has a warning of its own, and a correction or a paper can be written again.
  const final = !action.hint && !canUndo(step.kind, record, action) && !['erase', 'amend', 'document'].includes(action.effect)

  return {
    main, folded, unfolded, propsOf, textOf, answerLast, noteTitle, reviewed,
    title: given.first ? t('both', { first: given.first.title, what: action.title }) : action.title,
    restTitle: t('rest'),
    final: final ? t('final') : '',
  }
}
