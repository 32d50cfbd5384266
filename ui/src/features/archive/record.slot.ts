import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [
  {
    at: 'notice', order: 50, view: later(() => import('./DigestNote.vue')), when: (c) => c.kind.id === 'case_digest',
    props: ({ record }) => ({ record }),
  },
  {
    at: 'notice', order: 51, view: later(() => import('./HeldDigest.vue')), when: (c) => c.record.closed && c.record.held_digest,
    props: ({ record, reload }) => ({ record, reload }),
  },
]
