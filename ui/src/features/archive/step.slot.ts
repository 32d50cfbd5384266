import { later } from '../../shared/later'
import type { StepSlot } from '../../shared/slots/step'

export const slots: StepSlot[] = [{
  at: 'closing', order: 50, view: later(() => import('./DigestFields.vue')), when: (c) => c.record.held_digest,
  props: ({ record, before }) => ({ record, before, headed: true }),
}]
