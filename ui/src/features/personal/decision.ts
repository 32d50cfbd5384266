import type { components } from '../../shared/schema'

export type Finding = components['schemas']['DataFinding']
export type Asked = 'see' | 'correct' | 'erase'
type Stored = components['schemas']['DataDecision']
export interface Decision {
  choice: Stored['choice'] | ''
  reason: string
  struck: number[]
  restored: number[]
}

export const mayGrant = (asked: Asked, f: Finding) => !f.kept && (asked !== 'correct' || !!f.corrected)

/** Only a record that is surely the person's, or is linked and has to be kept, comes with a choice. A restricted one never does. */
export function firstDecision(asked: Asked, f: Finding, last?: Stored): Decision {
  if (last && (last.choice !== 'grant' || (mayGrant(asked, f) && (last.seen ?? '') === f.seen)))
    return { choice: last.choice, reason: last.reason ?? '', struck: last.struck ?? [], restored: last.restored ?? [] }
  const sure = (f.match === 'number' || (f.linked && !!f.kept)) && !f.record.restricted && !last
  const usual = f.kept ? 'keep' : 'grant'
  return { choice: asked === 'correct' ? (f.corrected ? 'grant' : 'omit') : sure ? usual : '', reason: '', struck: [], restored: [] }
}

export const isDecided = (f: Finding, d: Decision) => !!d.choice && (d.choice !== 'keep' || !!f.kept || !!d.reason.trim())
