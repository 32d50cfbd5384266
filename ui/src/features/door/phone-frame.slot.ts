import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'
import { useWorkbench } from '../../shared/stores/workbench'

export const slots: PhoneSlot[] = [
  {
    at: 'notice', order: 10, view: later(() => import('./HeldSends.vue')),
    when: () => useWorkbench().bench?.held_sends, props: () => ({ class: 'notice' }),
  },
  { at: 'notice', order: 15, view: later(() => import('./warnings/WarningsInForce.vue')), when: () => useWorkbench().bench?.warnings },
]
