import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import ReceiptSlip from './ReceiptSlip.vue'

export const slots: RecordSlot[] = [
  {
    at: 'top', order: 1, view: ReceiptSlip, when: ({ record }) => record.portal?.slip,
    props: ({ record }) => ({ record, receipt: record.portal?.slip }),
  },
  { at: 'side', order: 4, view: later(() => import('./ReceiptCard.vue')), props: (c) => ({ record: c.record, onGiven: c.reload }) },
  {
    at: 'side', order: 2, view: later(() => import('./QuestionCard.vue')), when: ({ record }) => record.portal?.questions,
    props: ({ record }) => ({ record }),
  },
  { at: 'side', order: 81, view: later(() => import('./PublicCard.vue')), props: ({ record }) => ({ record }) },
]
