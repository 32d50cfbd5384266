import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 20, view: later(() => import('./LettersCard.vue')), when: (c) => c.record.papers?.some((p) => p.letter),
    props: ({ record, take }) => ({ record, onTake: take }),
  },
]
