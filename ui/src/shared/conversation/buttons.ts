// Gives each step of a matter its place: a banner, the message box, a value, one of at most three buttons, or the menu.
import type { Given } from '../step'
import type { Action, Kind, RecordView } from '../types'
import { answerStep } from './answer'
import { isMatterKind } from './corrections'
import { leadsOn } from './phases'
import { requestsOf } from './requests'
import { isCovered, menuOf, taskOf, type MenuEntry } from './tasks'
import { t } from './words'

export interface Buttons {
  main?: Action
  /** In the order of the kind's steps, so that two buttons never change places. */
  others: Action[]
  menu: MenuEntry[]
  /** The step ahead that something on the matter holds up. */
  blocked?: Action
}

const mostButtons = 3
const mostEntries = 7

/** Whether the unit that holds the matter has no account, was told by telephone, or has had a step recorded for it. */
const worksByTelephone = (record: RecordView) => !!(record.unreached?.some((u) => u.id === record.holder) || record.dispatch?.by_telephone)

/** Whether the reader's messages tell how the work is going, so that the first of them stops the clock for feedback. */
export const givesFeedback = (record: RecordView) =>
  record.actions.some((a) => a.step === 'feedback' && a.allowed) && !!(record.mine || record.helps || worksByTelephone(record))

/** Leaves out the steps that another part of the page offers, and the impossible ones that the reader can do nothing about. */
function unplaced(kind: Kind, record: RecordView, offered: Action[]): Action[] {
  const inBanner = [
    ...requestsOf(record).flatMap((r) => r.answers.map((x) => x.action.step)), ...(record.notes ?? []).map((n) => n.button?.step),
    ...(record.pressed ?? []).map((p) => p.step),
  ]
  const hasBox = offered.some((a) => a.step === 'note' && a.allowed)
  const inBox = hasBox ? ['note', ...(kind.id === 'event' ? ['feedback'] : []), ...(isMatterKind(kind) ? [answerStep(record)] : [])] : []
  const explains = (a: Action) => a.missing?.length || a.effect === 'unmerge_from' || (a.effect === 'erase' && record.closed) ||
    (a.effect === 'move' && !record.parent && taskOf(kind, a) === 'record') || a.step === 'heard'
  return offered
    .filter((a) => !isCovered(kind, record.state, a.step))
    .filter((a) => !inBanner.includes(a.step) && (!inBox.includes(a.step) || a.step === record.next?.step))
    .filter((a) => !(a.effect === 'amend' && isMatterKind(kind)) && (a.allowed || explains(a)))
    .map((a) => (a.step === 'suspend' ? { ...a, title: t('task.pause') } : a)) // Nobody has asked, so there is nothing to approve.
}

/** `taken` counts the buttons and menu entries that the page adds itself. */
export function arrange(kind: Kind, record: RecordView, offered: Action[], taken = { buttons: 0, entries: 0 }): Buttons {
  const actions = unplaced(kind, record, offered)
  const allowed = (step?: string) => actions.find((a) => a.step === step && a.allowed)
  const target = (a: Action) => kind.states.findIndex((s) => s.id === kind.steps.find((step) => step.id === a.step)?.to)
  const here = kind.states.findIndex((s) => s.id === record.state)
  const settles = (a: Action) => target(a) < 0 || leadsOn(kind.states[target(a)])
  const decides = requestsOf(record).some((r) => r.answers.some((x) => x.agrees && x.action.allowed))
  const urge = record.mine || record.offered_to || decides ? undefined : allowed('urge')
  const sentOut = !!record.dispatch && record.holder !== record.custodian
  const byTelephone = sentOut && !record.mine && worksByTelephone(record)
  const next = allowed(record.next?.step)
  /** The step that the matter's state is about, such as another meeting of a mediation. */
  const again = record.mine ? actions.find((a) => a.allowed && here >= 0 && target(a) === here) : undefined
  const main = [
    record.word?.asks && allowed('advise'), allowed('resume'), byTelephone && allowed('resolve'), sentOut && urge, !next?.for && next,
    record.helps && allowed('assist_done'), allowed('borrow'), urge, again,
  ].find(Boolean) || undefined

  /** The lower, the more a step deserves a button. One without a rank gets none. */
  function rank(a: Action): number | undefined {
    if (a.step === 'told') return !record.dispatch?.told && (byTelephone || record.state === 'dispatched') ? 1 : undefined
    if (a.for) {
      const awaited = a.step === 'arrive' && byTelephone && !record.dispatch?.arrived_at
      return a.step === 'resolve' || awaited ? 2 : undefined
    }
    if (a === next || (a.likely && !(sentOut && taskOf(kind, a) === 'convert')) || a.effect === 'amend' || a.step === 'come_back') return 0
    if (a.holder === 'to') return sentOut && !record.mine ? 3 : 1
    if (['name', 'send_answer'].includes(a.step)) return undefined
    if (next?.step === 'refer_review' && ['review', 'rereview'].includes(a.step)) return undefined // The county decides.
    if (a.step === 'take_charge') return 1
    if (a.step === 'instruct') return record.closed ? undefined : 4
    if (a.step === 'hear' || (a.step === 'urge' && actions.length <= mostButtons)) return 5
    if (a.step === 'close' && isMatterKind(kind)) return 2
    if (a.document || a.step === 'assign') return 3
    if (taskOf(kind, a) !== 'record' || !settles(a)) return undefined
    return target(a) >= 0 ? 2 : 3
  }
  const rest = actions.filter((a) => a !== main)
  const room = Math.max(0, mostButtons - taken.buttons - (main ? 1 : 0))
  const chosen = rest.filter((a) => a.allowed && rank(a) !== undefined).sort((a, b) => rank(a)! - rank(b)!).slice(0, room)
  const held = rest.filter((a) => !a.allowed && a.missing?.length && target(a) > here && (settles(a) || !main || main === again))
  const blocked = held.sort((a, b) => target(a) - target(b))[0] as Action | undefined
  const passed = main && blocked && target(main) > here && target(main) < target(blocked)
  return {
    main, others: rest.filter((a) => chosen.includes(a)), blocked: passed ? undefined : blocked,
    menu: menuOf(kind, rest.filter((a) => !chosen.includes(a)), mostEntries - taken.entries),
  }
}

/** The step that supplies what a blocked one lacks first, with what its form begins with. */
export function unlocking(record: RecordView, blocked: Action): ({ action: Action } & Given) | undefined {
  const allowed = record.actions.filter((a) => a.allowed)
  const [head, document, item] = (blocked.missing?.[0]?.path ?? '').split('/')
  if (head === 'documents') {
    const action = allowed.find((a) => a.document === document) ?? allowed.find((a) => a.effect === 'document' && !a.document)
    return action && { action, inputs: action.document ? undefined : { document, item: Number(item) || 0 } }
  }
  const amend = allowed.find((a) => a.effect === 'amend' && !a.locked?.includes(head))
  const action = head && (allowed.find((a) => a.fields?.some((f) => f.key === head)) ?? amend)
  return action ? { action, corrects: head } : undefined
}
