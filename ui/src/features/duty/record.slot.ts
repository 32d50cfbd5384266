import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { needsSomebodyThere } from '../../shared/conversation/scene'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 30, view: later(() => import('./NearPanel.vue')), when: needsSomebodyThere,
    props: ({ record }) => ({ id: record.id, open: record.urgency === 'emergency', respond: !record.response }),
  },
]
