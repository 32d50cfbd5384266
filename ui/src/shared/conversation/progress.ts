// The stages of a matter: the steps that brought it here, and the usual way to its end.
import { say, t } from '../i18n'
import type { Kind, RecordView, StepDef } from '../types'
import { leadsOn } from './phases'

export interface Stage {
  title: string
  /** When it was reached. */
  at?: number
  by?: string
}

/** States that most mediation cases pass by. */
const detours = ['assigned', 'confirmation_pending', 'performing']

/** The step to the nearest state ahead that does not end the matter unsettled. */
function usualStep(kind: Kind, state: string): StepDef | undefined {
  const here = kind.states.findIndex((s) => s.id === state)
  if (here < 0 || kind.states[here].closed) return
  const moves = kind.steps.filter((s) => s.effect === 'move' && s.from?.includes(state) && s.roles.some((r) => r !== 'box'))
  const settled = kind.states[here].outcome === 'positive'
  for (const to of kind.states.slice(here + 1).filter((s) => leadsOn(s) || (settled && s.id === 'closed'))) {
    const step = moves.find((s) => s.to === to.id)
    if (step && !(kind.id === 'mediation' && detours.includes(to.id))) return step
  }
}

const mostPassed = 5
const mostAhead = 4

export function stagesOf(kind: Kind, record: RecordView): Stage[] {
  let passed: (Stage & { state?: string })[] = []
  for (const e of record.timeline.filter((x) => x.to && x.to !== x.from && !x.undone && x.effect !== 'undo')) {
    const again = passed.findIndex((s) => s.state === e.to) // A matter that went back starts from there.
    passed = [...(again < 0 ? passed : passed.slice(0, again)), { title: e.title, at: e.happened_at || e.at, state: e.to }]
  }
  const ahead: Stage[] = []
  for (let step = usualStep(kind, record.state); step && ahead.length < mostAhead; step = usualStep(kind, step.to!))
    ahead.push({ title: say(step.title) })
  const stages: Stage[] = [...passed.slice(-mostPassed), ...ahead]
  const sent = record.dispatch
  const place = (step: string) => stages.findIndex((s) => s.title === say(kind.steps.find((x) => x.id === step)?.title))
  const sign = place('sign')
  if (!sent || sign < 0) return stages
  if (sent.arrived_at || (record.urgency !== 'normal' && !record.closed && record.holder_name === sent.to))
    stages.splice(sign + 1, 0, { title: t('dispatch.arrived'), at: sent.arrived_at, by: sent.arrived_by })
  const seen = { title: t(sent.read_at ? 'dispatch.read' : 'dispatch.delivered'), at: sent.read_at || sent.delivered_at, by: sent.read_by }
  const told = record.timeline.some((e) => e.step === 'told' && !e.undone && e.at >= sent.sent_at)
  if (seen.at || (!stages[sign].at && !told)) stages.splice(sign, 0, seen)
  return stages
}
