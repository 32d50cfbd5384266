import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [{
  at: 'tab', order: 4, view: later(() => import('./ReceiptSlip.vue')), when: ({ record }) => record.portal?.slip,
  props: ({ record }) => ({ record, receipt: record.portal?.slip }),
}, {
  at: 'tab', order: 80, view: later(() => import('./ReceiptCard.vue')), when: ({ record }) => record.citizen || record.kind === 'site',
  props: (c) => ({ record: c.record, onGiven: c.reload }),
}, {
  at: 'tab', order: 5, view: later(() => import('./QuestionCard.vue')), when: ({ record }) => record.portal?.questions,
  props: ({ record }) => ({ record }),
}]
