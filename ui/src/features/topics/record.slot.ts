import type { RecordSlot } from '../../shared/slots/record'
import TopicLine from './TopicLine.vue'

export const slots: RecordSlot[] = [
  { at: 'top', order: 30, view: TopicLine, when: (c) => c.record.topic_text, props: ({ record, take }) => ({ record, take }) },
]
