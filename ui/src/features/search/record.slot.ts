import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 20, view: later(() => import('./SamePanel.vue')),
    when: (c) => c.record.actions.some((a) => a.effect === 'merge_into'),
    props: (c) => ({ record: c.record, onDone: c.reload }),
  },
  { at: 'side', order: 60, view: later(() => import('./CasesPanel.vue')), props: (c) => ({ id: c.record.id }) },
]
