import type { KindState } from '../types'

const resting = ['paused', 'referred', 'done', 'closed', 'merged']

/** Whether a state lies on the way to a good result, unlike one that pauses, refuses or only files a matter. */
export const leadsOn = (state: KindState) => state.outcome === 'positive' || (!state.outcome && !resting.includes(state.phase ?? ''))
