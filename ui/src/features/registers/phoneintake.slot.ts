import type { IntakeSlot } from '../../shared/slots/intake'
import DraftUnits from './DraftUnits.vue'

export const slots: IntakeSlot[] = [
  { at: 'units', order: 10, view: DraftUnits, props: ({ intake, noUnits }) => ({ intake, empty: noUnits }) },
]
