// A form that takes several steps of a mediation case at once. It is the form of a step with another address,
// so it keeps drafts, shows what others did meanwhile, and proposes a restriction in the same way.
import { computed } from 'vue'
import { api } from '../../shared/api'
import { useStep, type StepBody, type Values } from '../../shared/step'
import type { Action, Field, RecordView } from '../../shared/types'

export type CaseForm = ReturnType<typeof useCaseForm>
interface Options {
  /** Without one, the form takes only the step of its action. */
  route?: 'acceptance' | 'session' | 'agreement' | 'correction' | 'payment' | 'waiver' | 'closing' | 'ending'
  /** The fields of the case that the form may change. They begin with their present values. */
  fields: string[]
  values?: Values
  /** The step whose text the citizen gets, as the form stands. An oral agreement is known without it. */
  tells?: () => string
  /** Leaves out what was typed into parts of the form that no longer apply. */
  shape?: (body: StepBody) => StepBody
}

export const only = (values: Values, keep: (path: string) => boolean): Values =>
  Object.fromEntries(Object.entries(values).filter(([path]) => keep(path)))

/** A field that the kind does not have, in the reader's language. */
export const ownField = (key: string, type: Field['type'], title: string, more: Partial<Field> = {}): Field =>
  ({ key, type, title: { zh: title, en: title }, ...more })

export function useCaseForm(record: RecordView, action: Action, { route, fields, values, tells, shape = (body) => body }: Options) {
  const asked = fields.map((key) => ({ key, required: false }))
  const plain = { ...action, effect: 'move', document: undefined, answer: undefined, asks: [], fields: asked }
  const unworded = { ...record, wording: undefined } // These forms show no wording, so they send none.
  const step: ReturnType<typeof useStep> = useStep(unworded, plain, { values }, ({ body, key }) => {
    const { seen, ...said } = body as unknown as StepBody & { seen: string }
    const shaped = shape({ ...said, inputs: only(said.inputs, (name) => name !== 'answer') })
    const sent = { body: { seen, ...shaped, answer: answer.value }, key }
    if (!route) return api.post('/records/{id}/steps/{step}', { path: { id: record.id, step: action.step }, ...sent })
    return api.post(`/mediations/{id}/${route}`, { path: { id: record.id }, ...sent })
  })

  const telling = computed((): string => {
    const said = { fields: step.values.value, inputs: step.inputs.value, note: '' }
    return tells?.() ?? (shape(said).inputs.oral ? 'agree_oral' : action.step)
  })
  const declared = computed(() => record.actions.find((a) => a.step === telling.value)?.answer ?? record.planned_answers?.[telling.value])
  /** The text for the citizen. It follows the proposal until it is edited, and then lies among the inputs, which a draft keeps. */
  const answer = computed({
    get: (): string | undefined => declared.value &&
      (step.inputs.value.answer as string | undefined ?? declared.value.text + (declared.value.from ? step.note.value : '')),
    set: (text) => step.setInput('answer', text),
  })

  function fieldAt(path: string): Field {
    const [head, second, third, last] = path.split('/')
    if (head === 'documents') return step.kind.documents!.find((d) => d.id === second)!.fields!.find((f) => f.key === last)!
    const field = step.kind.fields.find((f) => f.key === head)!
    return third ? field.fields!.find((f) => f.key === third)! : field
  }
  /** The props of FieldInput for a value of the case or of a document. */
  const field = (path: string, required = false, changes?: Partial<Field>) => ({
    field: changes ? { ...fieldAt(path), ...changes } : fieldAt(path), path, required, // A copy would not find the kind's own tables.
    values: step.values.value, errors: step.errors.value, standing: record.fields, onChange: step.set,
  })
  /** The props of FieldInput for an input of the form. */
  const input = (of: Field, required = false) =>
    ({ field: of, path: of.key, required, values: step.inputs.value, errors: step.errors.value, onChange: step.setInput })
  const value = (path: string) => step.values.value[path] ?? record.fields[path]?.v
  return { record, action, step, field, input, value, declared, answer }
}
