import { later } from '../../shared/later'
import type { SituationSlot } from '../../shared/slots/situation'

export const slots: SituationSlot[] = [
  { at: 'forces', order: 1, view: later(() => import('./CalledTeams.vue')) },
]
