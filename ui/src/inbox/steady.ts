// Keeps rows from moving while somebody points at them or has the keyboard focus among them.
import type { InboxGroup, InboxRow } from './rows'

export type Line = InboxRow & { heading: string; gone?: boolean }

export const linesOf = (groups: InboxGroup[]): Line[] => groups.flatMap((g) => g.rows.map((row) => ({ ...row, heading: g.id })))

/** Every shown line keeps its place and gets its new content. One that has left, or now asks for other work, is marked as gone. */
export function inPlace(shown: Line[], fresh: Line[]): Line[] {
  const byKey = new Map(fresh.map((line) => [line.key, line]))
  return shown.map((line) => {
    const now = byKey.get(line.key)
    return now?.heading === line.heading ? now : { ...line, gone: true }
  })
}

/** The lines that are held back, because showing them would move others. */
export function heldBack(shown: Line[], fresh: Line[]): Line[] {
  const places = new Map(shown.map((line) => [line.key, line.heading]))
  return fresh.filter((line) => places.get(line.key) !== line.heading)
}
