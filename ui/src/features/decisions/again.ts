// Taking a step again that had no effect: its own form, filled with what was
// said, on the matter as it stands.
import { ref } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { Given } from '../../shared/step'
import type { Action, Choice, DecidedStep, Decision, RecordView } from '../../shared/types'
import { t } from './words'

export interface Form {
  record: RecordView
  action: Action
  given: Given
}

/** saidBefore is what the form of an action takes over from a step. */
export function saidBefore(action: Action, s: DecidedStep): Given {
  const whole = s.differs.filter((d) => d.path && d.said && !d.said.masked && !d.said.hidden)
  const asked = [...(action.asks ?? []).filter((ask) => ask.lookup || ask.table), ...(action.inputs ?? [])].map((f) => f.key)
  const inputs = Object.entries(s.said.inputs ?? {}).filter(([key]) => asked.includes(key))
  return {
    values: Object.fromEntries(whole.map((d) => [d.path, d.said!.v])),
    inputs: Object.fromEntries(inputs.map(([key, v]) => [key, v.v])),
  }
}

export function useAgain() {
  const form = ref<Form | null>(null)
  const { problem, run } = useTask()
  const again = (d: Decision, c: Choice, s: DecidedStep) => run(async () => {
    const record = (await api.get('/records/{id}', { path: { id: d.record.id } })) as RecordView
    const action = record.actions.find((a) => a.step === c.step)
    if (!action?.allowed) throw new Error(action?.why || t('decide.gone'))
    const given = saidBefore(action, s)
    form.value = { record, action, given: { ...given, inputs: { ...given.inputs, ...c.inputs } } }
  })
  return { form, problem, again }
}
