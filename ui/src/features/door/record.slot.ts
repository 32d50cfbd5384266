import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { useSession } from '../../shared/stores/session'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 1, view: later(() => import('./SensorCard.vue')), props: ({ record }) => ({ record }),
    when: ({ record }) => record.kind === 'sensor' || record.fields.source?.v === 'iot',
  },
  {
    at: 'side', order: 70, view: later(() => import('./HandoffCard.vue')), when: (c) => c.record.papers?.length && !useSession().onlyAdmin,
    props: (c) => ({ id: c.record.id }),
  },
]
