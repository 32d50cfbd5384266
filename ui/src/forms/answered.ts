// What the desk must see of a unit's answer when it decides on it.
import type { RecordView, TimelineEntry } from '../shared/types'

type History = Pick<RecordView, 'timeline' | 'files'>
const asksForWork = ['dispatch', 'dispatch_down', 'reopen', 'call_back', 'outer_returned']

/** The entries since a unit was last asked for work, or all if none was. */
function lastRound({ timeline }: History): TimelineEntry[] {
  const standing = timeline.filter((e) => !e.undone)
  return standing.slice(standing.map((e) => asksForWork.includes(e.step)).lastIndexOf(true) + 1)
}

/** The unit's last entry with one of these steps. */
export const lastAnswer = (record: History, ...steps: string[]) => lastRound(record).filter((e) => steps.includes(e.step)).pop()

/** What came by link or text after an entry. It may take that entry back, since anybody in a chat group can answer. */
export const saidAfter = (record: History, entry: TimelineEntry) =>
  record.timeline.slice(record.timeline.indexOf(entry) + 1).filter((e) => e.via && e.note)

/** The files that came with this round of work. Those of a result that was sent back prove nothing about the new one. */
export function filesOfRound(record: History) {
  const ops = new Set<string | undefined>(lastRound(record).map((e) => e.op))
  return record.files.filter((f) => ops.has(f.op))
}
