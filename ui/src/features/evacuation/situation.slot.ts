import { later } from '../../shared/later'
import type { SituationSlot } from '../../shared/slots/situation'

export const slots: SituationSlot[] = [
  { at: 'response', order: 1, view: later(() => import('./EvacuationBrief.vue')), props: ({ record }) => ({ record }) },
]
