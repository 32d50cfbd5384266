import { later } from '../../shared/later'
import type { StepSlot } from '../../shared/slots/step'

export const slots: StepSlot[] = [
  { at: 'dialog', order: 10, view: later(() => import('./EndDialog.vue')), when: (c) => c.record.response && c.action.step === 'end' },
]
