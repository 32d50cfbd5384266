import { later } from '../../shared/later'
import type { StepSlot } from '../../shared/slots/step'

export const slots: StepSlot[] = [
  {
    at: 'notes', order: 20, view: later(() => import('./AllTownships.vue')),
    when: (c) => c.record.kind === 'notice' && c.asks?.includes('units'), props: (c) => ({ from: c.record.custodian, onTake: c.take }),
  },
]
