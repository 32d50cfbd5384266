import { later } from '../../shared/later'
import type { RegisterSlot } from '../../shared/slots/register'

export const slots: RegisterSlot[] = [
  {
    at: 'below', order: 10, view: later(() => import('./ShippedDuties.vue')), when: (c) => c.register === 'duty_item',
    props: ({ mayAdd, typed, titles, reload }) => ({ mayAdd, typed, titles, reload }),
  },
]
