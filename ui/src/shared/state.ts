// How states look: a shape and a word beside every tone, because colour
// alone does not reach everybody (UI tones are defined in tokens.css).
import type { Badge, Clock } from './types'

export type Tone = 'plain' | 'blue' | 'amber' | 'red' | 'green'

export const clockLook: Record<string, { shape: string; tone: Tone }> = {
  normal: { shape: '○', tone: 'plain' },
  due_soon: { shape: '■', tone: 'blue' },
  yellow: { shape: '▲', tone: 'amber' },
  red: { shape: '●', tone: 'red' },
  paused: { shape: '‖', tone: 'plain' },
  stopped: { shape: '✓', tone: 'green' },
}
/** A yellow card may stand on a clock that has run out since; that clock is late, not yellow. */
export const isLate = (c: Clock) => c.state === 'red' || (c.state === 'yellow' && c.next_at !== c.due_at)
export const levelLook: Record<number, string> = { 1: '●', 2: '▲', 3: '■', 4: '○' }
export const levelTone = (level: number): Tone => (level === 1 ? 'red' : level === 2 ? 'amber' : 'plain')
export const cardLook: Record<string, { shape: string; tone: Tone }> = {
  normal: { shape: '■', tone: 'blue' },
  yellow: { shape: '▲', tone: 'amber' },
  red: { shape: '●', tone: 'red' },
}
/** badgeLook tells how far a matter has got on its way to others. */
export const badgeLook: Record<Badge['code'], { shape: string; tone: Tone }> = {
  saved: { shape: '○', tone: 'plain' },
  on_n_boxes: { shape: '◔', tone: 'plain' },
  one_disk: { shape: '◔', tone: 'plain' },
  county_log: { shape: '◑', tone: 'plain' },
  applied: { shape: '●', tone: 'plain' },
  offered: { shape: '◆', tone: 'blue' },
  returned: { shape: '↩', tone: 'amber' },
  late: { shape: '◔', tone: 'amber' },
  needs_decision: { shape: '▲', tone: 'amber' },
}
/** notable badges stand in lists too: something is to be done or awaited. On
 *  a lone box everything is saved here, and that is all there is. */
export const notable = (b: Badge, alone: boolean) => !['county_log', 'applied'].includes(b.code) && !(alone && b.code === 'saved')
const stateTones: Record<string, Tone> = { bad: 'red', good: 'green', active: 'blue' }
/** toneOf gives the tone of a state as its kind declares it. */
export const toneOf = (declared: string): Tone => stateTones[declared] ?? 'plain'
