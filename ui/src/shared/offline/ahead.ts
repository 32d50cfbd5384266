// A matter as it will stand once the steps in the outbox have arrived, so that somebody without
// a signal can sign for it, arrive and finish. The box decides when they come.
import { planned, plannedAsks } from '../asks'
import { say } from '../i18n'
import type { Action, Kind, RecordView, StepDef } from '../types'
import { t } from './words'

/** usual are the steps that the box names as next; to arrive is one in an emergency alone. */
const usual = (record: RecordView) => ['sign', ...(record.urgency === 'emergency' ? ['arrive'] : []), 'resolve', 'rectify']

export function ahead(kept: RecordView, kind: Kind, taken: string[], has: (...roles: string[]) => boolean): RecordView {
  const record = declared(kept)
  const moves = taken.flatMap((id) => kind.steps.find((s) => s.id === id && s.effect === 'move') ?? [])
  if (record.response) return record
  if (!moves.length) return taken.includes('note') ? { ...record, version: '' } : record // A message may be recorded as feedback.
  const state = kind.states.find((s) => s.id === moves.reduce((at, s) => s.to ?? at, record.state))!
  const open = (s: StepDef) =>
    s.effect === 'move' && !s.needs && !!s.from?.includes(state.id) && !!s.where?.includes('holder') && has(...s.roles)
  const withAnswer = (s: StepDef): Action => ({ ...planned(s), answer: record.actions.find((a) => a.step === s.id)?.answer })
  const offered = moves.some((s) => s.holder) ? [] : kind.steps.filter(open).map(withAnswer) // else it has left these hands
  const next = usual(record).map((id) => offered.find((a) => a.step === id && !taken.includes(id))).find(Boolean)
  return {
    ...record,
    state: state.id,
    state_title: say(state.title),
    tone: state.tone ?? record.tone,
    version: '', // that of the steps before, which nobody knows yet
    next: next && { step: next.step, title: next.title },
    actions: [...offered, ...record.actions.filter((a) => a.effect === 'note')],
  }
}

/** Completes a matter that the phone kept before the box declared inputs. Every newer one declares those of its note. */
function declared(record: RecordView): RecordView {
  if (!record.actions.some((a) => a.allowed && !a.asks && plannedAsks(a))) return record
  const complete = (a: Action): Action =>
    (plannedAsks(a) || !a.allowed ? { ...a, asks: plannedAsks(a) } : { ...a, allowed: false, why: t('needsSignal') })
  return { ...record, actions: record.actions.map(complete) }
}
