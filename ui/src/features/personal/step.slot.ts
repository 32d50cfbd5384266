import { later } from '../../shared/later'
import type { StepContext, StepSlot } from '../../shared/slots/step'

const reviews = ({ record, action }: StepContext) => record.kind === 'data_request' && action.step === 'review'

export const slots: StepSlot[] = [
  { at: 'dialog', order: 30, view: later(() => import('./ReviewDialog.vue')), when: reviews },
  { at: 'notes', order: 30, view: later(() => import('./OnPCNote.vue')), when: reviews, props: () => ({}) },
]
