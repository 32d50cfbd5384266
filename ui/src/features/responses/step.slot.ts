import type { StepSlot } from '../../shared/slots/step'
import EndDialog from './EndDialog.vue'

export const slots: StepSlot[] = [
  { at: 'dialog', order: 10, view: EndDialog, when: (c) => c.record.response && c.action.step === 'end' },
]
