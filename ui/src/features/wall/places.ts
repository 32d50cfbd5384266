// Figures of places, and the conditions of the list behind each.
import type { Place } from '../../shared/types'
import type { Key } from './words'

export interface Column {
  id: 'reported' | 'closed' | 'open' | 'emergency' | 'overdue' | 'yellow' | 'red'
  text: Key
  /** village: known of each village too. */
  village?: boolean
  tone?: 'red' | 'amber'
}
export const columns: Column[] = [
  { id: 'reported', text: 'places.reported', village: true },
  { id: 'closed', text: 'places.closed' },
  { id: 'open', text: 'places.open', village: true },
  { id: 'emergency', text: 'places.emergency', village: true, tone: 'red' },
  { id: 'overdue', text: 'bench.overdue', village: true, tone: 'red' },
  { id: 'yellow', text: 'places.yellow', village: true, tone: 'amber' },
  { id: 'red', text: 'places.red', village: true, tone: 'red' },
]
/** conditions of a list, on a day that began then. */
export const conditions: Record<Column['id'], (day: number) => Record<string, string>> = {
  reported: (day) => ({ from: String(day) }),
  closed: (day) => ({ closed: String(day) }),
  open: () => ({ open: 'true' }),
  emergency: () => ({ urgency: 'emergency', open: 'true' }),
  overdue: () => ({ clock: 'overdue' }),
  yellow: () => ({ clock: 'yellow' }),
  red: () => ({ clock: 'red' }),
}

/** worstPlaces puts those cut off first, then by what is overdue and open;
 *  of whom nobody knows anything stand last. */
export function worstPlaces(places: Place[]): Place[] {
  const weight = (p: Place) => (p.open == null ? 2 : p.reach === 'silent' ? 0 : 1)
  return [...places].sort((a, b) => weight(a) - weight(b) || (b.overdue ?? 0) - (a.overdue ?? 0) || (b.open ?? 0) - (a.open ?? 0))
}
