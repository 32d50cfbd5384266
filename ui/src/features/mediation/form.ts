// A form that takes several steps of a mediation case at once. It is the form of a step with another address,
// so it keeps drafts, shows what others did meanwhile, and proposes a restriction in the same way.
import { api } from '../../shared/api'
import { useStep, type StepBody, type Values } from '../../shared/step'
import type { Action, Field, RecordView } from '../../shared/types'

export type CaseForm = ReturnType<typeof useCaseForm>
interface Options {
  route: 'acceptance' | 'session' | 'agreement' | 'closing'
  /** The fields of the case that the form may change. They begin with their present values. */
  fields: string[]
  values?: Values
  /** Leaves out what was typed into parts of the form that no longer apply. */
  shape?: (body: StepBody) => StepBody
}

export const only = (values: Values, keep: (path: string) => boolean): Values =>
  Object.fromEntries(Object.entries(values).filter(([path]) => keep(path)))

/** A field that the kind does not have, in the reader's language. */
export const ownField = (key: string, type: Field['type'], title: string, more: Partial<Field> = {}): Field =>
  ({ key, type, title: { zh: title, en: title }, ...more })

export function useCaseForm(record: RecordView, action: Action, { route, fields, values, shape = (body) => body }: Options) {
  const plain = { ...action, effect: 'move', document: undefined, asks: [], fields: fields.map((key) => ({ key, required: false })) }
  const step = useStep(record, plain, { values }, ({ body, key }) => {
    const { seen, ...said } = body as unknown as StepBody & { seen: string }
    return api.post(`/mediations/{id}/${route}`, { path: { id: record.id }, body: { seen, ...shape(said) }, key })
  })

  function fieldAt(path: string): Field {
    const [head, second, third, last] = path.split('/')
    if (head === 'documents') return step.kind.documents!.find((d) => d.id === second)!.fields!.find((f) => f.key === last)!
    const field = step.kind.fields.find((f) => f.key === head)!
    return third ? field.fields!.find((f) => f.key === third)! : field
  }
  /** The props of FieldInput for a value of the case or of a document. */
  const field = (path: string, required = false, changes: Partial<Field> = {}) => ({
    field: { ...fieldAt(path), ...changes }, path, required,
    values: step.values.value, errors: step.errors.value, standing: record.fields, onChange: step.set,
  })
  /** The props of FieldInput for an input of the form. */
  const input = (of: Field, required = false) =>
    ({ field: of, path: of.key, required, values: step.inputs.value, errors: step.errors.value, onChange: step.setInput })
  const value = (path: string) => step.values.value[path] ?? record.fields[path]?.v
  return { record, action, step, field, input, value }
}
