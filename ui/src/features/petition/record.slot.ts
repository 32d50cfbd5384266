import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { t } from './words'

export const slots: RecordSlot[] = [
  {
    at: 'tab', order: 25, tab: { id: 'letters', text: () => t('letters') }, view: later(() => import('./LettersPanel.vue')),
    when: (c) => c.record.papers?.some((p) => p.letter), props: ({ record, take }) => ({ record, onTake: take }),
  },
]
