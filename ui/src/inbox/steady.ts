// Keeps rows from moving while somebody moves the pointer or the keyboard focus among them.
import type { InboxGroup, InboxRow } from './rows'

export type Line = InboxRow & { heading: string; gone?: boolean }

export const linesOf = (groups: InboxGroup[]): Line[] => groups.flatMap((g) => g.rows.map((row) => ({ ...row, heading: g.id })))

/** Every shown line keeps its place, its heading and its height, and gets its new content. One that has left is marked as gone. */
export function inPlace(shown: Line[], fresh: Line[]): Line[] {
  const byKey = new Map(fresh.map((line) => [line.key, line]))
  return shown.map((line) => {
    const now = byKey.get(line.key)
    return now ? { ...now, heading: line.heading, news: line.news && (now.news ?? line.news) } : { ...line, gone: true }
  })
}

/** The lines that are held back, because showing them would move others. */
export const heldBack = (shown: Line[], fresh: Line[]): Line[] => fresh.filter((line) => !shown.some((old) => old.key === line.key))

/** Whether an emergency has come or has news, which is never held back. */
export const cannotWait = (shown: Line[], fresh: Line[]) =>
  fresh.some((line) => line.pinned && !shown.some((old) => old.key === line.key && old.pinned && old.news?.id === line.news?.id))
