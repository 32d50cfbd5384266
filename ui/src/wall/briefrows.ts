// The words of one matter in the brief.
import type { Brief } from './net'

export type Matter = Brief['overdue']['items'][number]

/** subjectOf has the title only once the desk has released it. */
export const subjectOf = (m: Matter) => m.title || [m.place, m.topic || m.type].filter(Boolean).join(' ')
export const ownersOf = (m: Matter) => [m.unit, m.leader].filter(Boolean).join(' · ')
