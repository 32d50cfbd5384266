import { later } from '../../shared/later'
import type { StepSlot } from '../../shared/slots/step'

export const slots: StepSlot[] = [
  {
    at: 'notes', order: 20, view: later(() => import('./GroupButtons.vue')),
    when: (c) => c.record.kind === 'notice' && c.asks?.includes('units'),
    props: (c) => ({ from: c.record.custodian, takesPeople: !!c.asks?.includes('people'), onTake: c.take }),
  },
]
