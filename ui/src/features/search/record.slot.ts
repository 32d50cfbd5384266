import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 20, view: later(() => import('./SamePanel.vue')),
    when: (c) => (c.record.kind === 'petition' && !c.record.closed) || c.record.actions.some((a) => a.effect === 'merge_into'),
    props: (c) => ({ record: c.record, onDone: c.reload }),
  },
]
