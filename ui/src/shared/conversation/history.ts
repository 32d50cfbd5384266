// Turns a matter's timeline into its conversation.
import type { FileInfo, RecordView, TimelineEntry } from '../types'

export interface Told {
  entry: TimelineEntry
  files: FileInfo[]
  /** Which call about the matter this is, from the second on. */
  call?: number
}

const together = 5 * 60_000 // Files that follow somebody's entry within this time belong to it.

/** Whether an entry is the feedback that the box recorded from a message, which says the same. */
const repeatsMessage = (e: TimelineEntry, timeline: TimelineEntry[]) => e.step === 'feedback' && timeline.some((m) =>
  m.step === 'note' && m.actor.id === e.actor.id && Math.abs(m.at - e.at) < together && m.note?.v === e.note?.v)

export function conversationOf({ timeline, files }: Pick<RecordView, 'timeline' | 'files'>): Told[] {
  const out: Told[] = []
  let calls = 1
  for (const entry of timeline.filter((e) => e.step !== 'opened' && !repeatsMessage(e, timeline))) {
    const own = files.filter((f) => f.op === entry.op)
    const last = out[out.length - 1] as Told | undefined
    const follows = last?.entry.actor.id === entry.actor.id && last.entry.effect !== 'receipt' && entry.at - last.entry.at < together
    if (own.length && follows && !entry.note) last.files.push(...own)
    else out.push({ entry, files: own, call: entry.mark === 'called_again' ? ++calls : undefined })
  }
  return out
}
