// Takes a step from a row of a list. The form belongs to StepLayer, so it stays open when the row moves or leaves.
import { shallowRef } from 'vue'
import { api, sentence } from '../shared/api'
import { planned } from '../shared/asks'
import type { Values } from '../shared/step'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import type { Action, RecordView } from '../shared/types'
import { announce } from './notice'
import { useSteps } from './useSteps'
import { t } from './words'

const record = shallowRef<RecordView>()
export const rowSteps = useSteps(record, (after) => {
  record.value = after
  useWorkbench().tick++
})

/** Steps that only open the way for another: 受理, 签收 and 核实结果. */
const preludes = ['accept', 'sign', 'verify']

/** Finds the wanted step among the matter's actions, or behind one of the preludes. */
function route(matter: RecordView, wanted: string): { action?: Action; first?: Action } {
  const action = matter.actions.find((a) => a.step === wanted)
  const steps = useReference().kind(matter.kind)?.steps ?? []
  const step = steps.find((s) => s.id === wanted)
  if (action || !step || !useSession().has(...step.roles)) return { action }
  const leadsOn = (a: Action) => step.from?.includes(steps.find((s) => s.id === a.step)?.to ?? '')
  const first = matter.actions.find((a) => preludes.includes(a.step) && a.allowed && leadsOn(a))
  return first ? { first, action: planned(step) } : {}
}
function refuse(why: string) {
  announce(t('notTaken', { why }), record.value, true)
  useWorkbench().tick++
  return undefined
}

export interface RowStep {
  id: string
  step: string
  inputs?: Values
  /** The state that the row shows. The step is not taken if the matter has left it. */
  state?: string
  /** Fields to check before the step is taken, such as `result`. With them the form always opens. */
  review?: string[]
}

/** Gives the matter after the step, or nothing if the step was not taken. */
export async function takeFromRow({ id, step, inputs, state, review }: RowStep): Promise<RecordView | undefined> {
  while (rowSteps.busy.value) await new Promise((resume) => setTimeout(resume, 50)) // Quick clicks on several rows take turns.
  let matter: RecordView
  try {
    rowSteps.busy.value = true
    matter = record.value = (await api.get('/records/{id}', { path: { id } })) as RecordView
  } catch (e) {
    record.value = undefined
    return refuse(sentence(e))
  } finally {
    rowSteps.busy.value = false
  }
  const { action, first } = route(matter, step)
  if (!action || (state && matter.state !== state)) return refuse(t('gone', { state: matter.state_title, holder: matter.holder_name }))
  if (!action.allowed) return refuse(action.why ?? '')
  // One click never takes a matter away from a unit that already has it.
  const away = action.holder === 'to' && matter.dispatch && matter.holder !== matter.custodian
  // A row does not show the text that a citizen would get, so the form does.
  return (away || action.answer ? rowSteps.open : rowSteps.take)(action, { inputs, first, review })
}
