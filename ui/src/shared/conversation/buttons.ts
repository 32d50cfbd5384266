// Chooses the one main button of a matter and the few beside it. The rest goes into the menu.
import type { Action, Kind, RecordView } from '../types'

export interface Buttons {
  main?: Action
  /** In the order of the kind's steps, so that two buttons never change places. */
  others: Action[]
  more: Action[]
  /** The step ahead that something on the matter holds up. */
  blocked?: Action
}

const forward = ['move', 'take_over', 'return_offer', 'document', 'resume', 'extend', 'refuse', 'suspend']

export function arrange(kind: Kind, record: RecordView, offered: Action[], most: number): Buttons {
  const allowed = (step?: string) => offered.find((a) => a.step === step && a.allowed)
  const stepOf = (a: Action) => kind.steps.find((s) => s.id === a.step)
  const target = (a: Action) => kind.states.findIndex((s) => s.id === stepOf(a)?.to)
  const here = kind.states.findIndex((s) => s.id === record.state)
  const settles = (a: Action) => target(a) < 0 || ['active', 'good'].includes(kind.states[target(a)].tone ?? '')
  const urge = record.mine || record.offered_to ? undefined : allowed('urge')
  const sentOut = record.dispatch && record.holder !== record.custodian
  /** The step that the matter's state is about, such as another meeting of a mediation. */
  const again = record.mine ? offered.find((a) => a.allowed && here >= 0 && target(a) === here) : undefined
  const main = (record.word?.asks ? allowed('advise') : undefined) ?? (sentOut ? urge : undefined) ?? allowed(record.next?.step) ??
    (record.helps ? allowed('assist_done') : undefined) ?? allowed('borrow') ?? urge ?? again

  const rank = (a: Action) => {
    if (a.likely) return -1
    if (a.step === record.next?.step || a.step === 'dispatch' || ['extend', 'refuse', 'suspend'].includes(a.effect)) return 0
    if ('opens' in (stepOf(a) ?? {}) || (sentOut && a.step === 'told')) return 1
    return target(a) >= 0 ? 2 : 3
  }
  const rest = offered.filter((a) => a !== main)
  const likely = rest.filter((a) => a.allowed && (a.likely || rest.length <= most || (forward.includes(a.effect) && settles(a))))
  const chosen = [...likely].sort((a, b) => rank(a) - rank(b)).slice(0, most)
  const held = rest.filter((a) => !a.allowed && a.missing?.length && target(a) > here && (settles(a) || !main || main === again))
  const blocked = held.sort((a, b) => target(a) - target(b))[0] as Action | undefined
  const passed = main && blocked && target(main) > here && target(main) < target(blocked)
  return {
    main, others: rest.filter((a) => chosen.includes(a)), more: rest.filter((a) => !chosen.includes(a)),
    blocked: passed ? undefined : blocked,
  }
}

/** The step that supplies what a blocked one lacks first, with its inputs. */
export function unlocking(record: RecordView, blocked: Action): { action: Action; inputs?: Record<string, unknown> } | undefined {
  const allowed = record.actions.filter((a) => a.allowed)
  const [head, document, item] = (blocked.missing?.[0]?.path ?? '').split('/')
  if (head === 'documents') {
    const action = allowed.find((a) => a.document === document) ?? allowed.find((a) => a.effect === 'document' && !a.document)
    return action && { action, inputs: action.document ? undefined : { document, item: Number(item) || 0 } }
  }
  const action = head && (allowed.find((a) => a.fields?.some((f) => f.key === head)) ?? allowed.find((a) => a.effect === 'amend'))
  return action ? { action } : undefined
}
