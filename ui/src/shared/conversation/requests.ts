// The requests that wait on a matter, each with the steps that answer it. They stand in banners, and never among the buttons.
import type { Given } from '../step'
import type { Action, RecordView, TimelineEntry } from '../types'
import { t } from './words'

export interface Answer {
  action: Action
  given?: Given
  agrees?: boolean
}
export interface Request {
  /** The effect of the step that asked. */
  effect: string
  limit?: string
  entry?: TimelineEntry
  answers: Answer[]
}

export function requestsOf(record: RecordView): Request[] {
  const entryOf = (effect: string) => record.timeline.filter((e) => e.effect === effect).pop()
  // A hearing and a review have the effects of two of these steps, so their ids must match as well.
  const answer = (step: string, rest: Omit<Answer, 'action'> = {}): Answer[] =>
    record.actions.filter((a) => a.effect === step && (a.step === step || step === 'refuse')).map((action) => ({ action, ...rest }))

  const out = (record.asked ?? []).map(({ kind: effect, limit }): Request => {
    const entry = entryOf(effect)
    const yes = effect === 'ask_extension'
      ? answer('extend', { agrees: true })
      : answer('suspend', { agrees: true, given: { inputs: { reason: entry?.inputs?.reason?.v } } })
    return { effect, limit, entry, answers: [...yes, ...answer('refuse')] }
  })
  if (record.offered_to) {
    const answers = [...answer('take_over', { agrees: true }), ...answer('return_offer'), ...answer('withdraw_offer')]
    out.push({ effect: 'offer', entry: entryOf('offer'), answers })
  }
  if (record.helps && !record.response) {
    const done = answer('assist_done', { agrees: true })
    const declined = done.map(({ action }) =>
      ({ action: { ...action, title: t('task.cannotHelp'), note: 'required' }, given: { inputs: { reason: 'cannot_help' } } }))
    out.push({ effect: 'assist', answers: [...done, ...declined] })
  }
  return out
}
