import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [{
  at: 'notice', order: 20, view: later(() => import('./BalanceLine.vue')), when: (c) => c.record.settlement?.total,
  props: ({ record }) => ({ settlement: record.settlement }),
}]
