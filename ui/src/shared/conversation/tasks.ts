// Joins the steps that have no button into a short menu. Each entry is a step, or a task that leads to its few steps.
import type { Action, Kind } from '../types'
import { t } from './words'

export interface MenuEntry {
  title: string
  actions: Action[]
}

const tasks = ['record', 'papers', 'involve', 'time', 'convert', 'relate', 'end'] as const
type Task = (typeof tasks)[number]

/** The steps and effects of each task. What is not listed is judged by where it leads, so a township's own kinds fit in too. */
const members: Partial<Record<Task, string[]>> = {
  record: ['dispatch_down'],
  papers: ['document', 'void', 'serve_letter', 'borrow', 'parties', 'opinion'],
  involve: ['offer', 'recall', 'assist', 'copy', 'ask_notable', 'escalate', 'take_back', 'assign', 'reassign', 'reword'],
  time: ['urge', 'card', 'lift_card', 'instruct', 'take_charge', 'ask_extension', 'ask_suspension'],
  convert: ['mediate'],
  relate: ['merge_into', 'unmerge_from', 'join_other', 'split', 'link', 'adopt'],
  end: ['erase', 'forward'],
}
const listed = new Map(tasks.flatMap((task) => (members[task] ?? []).map((word) => [word, task] as const)))
/** A mediation stays open in these states until its file is closed. */
const givenUp = ['failed', 'terminated', 'withdrawn', 'rejected']

/** Whether another form does the work of a step: terminating covers failure, a payment begins performance, and a visit rates.
 *  A topic is corrected where it is shown. */
export const isCovered = (kind: Kind, state: string, step: string) =>
  step === 'set_topic' ||
  (kind.id === 'mediation' && (['fail', 'perform_part'].includes(step) || (step === 'rate' && state === 'archived')))

export function taskOf(kind: Kind, action: Action): Task {
  const step = kind.steps.find((s) => s.id === action.step)
  const known = action.step === 'suspend' ? 'time' : listed.get(action.step) ?? listed.get(action.effect)
  if (known) return known
  if (!step && action.step === 'withdraw') return 'end'
  if (step && 'opens' in step && step.to === 'referred') return 'convert'
  if (action.holder === 'to') return 'involve'
  const to = kind.states.find((s) => s.id === step?.to)
  const unsettled = to?.closed && to.outcome !== 'positive' && !['close', 'archive'].includes(action.step)
  return unsettled || givenUp.includes(to?.id ?? '') ? 'end' : 'record'
}

/** Returns at most `room` entries. Where there is room, a task's steps are listed directly, which saves a click. */
export function menuOf(kind: Kind, actions: Action[], room: number): MenuEntry[] {
  const taskAt = actions.map((a) => taskOf(kind, a))
  const groups = tasks.map((task) => ({ task, actions: actions.filter((_, i) => taskAt[i] === task) })).filter((g) => g.actions.length)
  while (groups.length > room) groups[0].actions.push(...groups.splice(1, 1)[0].actions)
  let spare = room - groups.length
  return groups.flatMap(({ task, actions }) => {
    const forUnit = task === 'record' && actions.some((a) => a.for)
    if (actions.length > 1 && (task === 'convert' || forUnit || actions.length - 1 > spare)) {
      return [{ title: forUnit ? t('task.forUnit') : t(`task.${task}`), actions }]
    }
    spare -= actions.length - 1
    return actions.map((a) => ({ title: a.title, actions: [a] }))
  })
}
