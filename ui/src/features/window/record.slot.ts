import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [
  { at: 'side', order: 80, view: later(() => import('./ReceiptCard.vue')), props: ({ record }) => ({ record }) },
  { at: 'side', order: 81, view: later(() => import('./PublicCard.vue')), props: ({ record }) => ({ record }) },
]
