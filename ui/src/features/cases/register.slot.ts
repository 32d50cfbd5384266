import { later } from '../../shared/later'
import type { RegisterSlot } from '../../shared/slots/register'

export const slots: RegisterSlot[] = [
  {
    at: 'below', order: 10, view: later(() => import('./TemplatesCard.vue')), when: (c) => c.register === 'reference',
    props: ({ reload, ...shown }) => ({ ...shown, key: shown.register, onAdopted: reload }),
  },
]
