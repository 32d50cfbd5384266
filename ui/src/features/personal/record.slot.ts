import type { RecordContext, RecordSlot } from '../../shared/slots/record'
import { useSession } from '../../shared/stores/session'
import AnswerButton from './AnswerButton.vue'

/** The desk prints a refusal. Any other answer has the content of records that only a leader may read. */
const printable = ({ record }: RecordContext) =>
  record.kind === 'data_request' && record.sight === 'team' && !record.erasure &&
  (record.state === 'refused' || (['reviewed', 'answered'].includes(record.state) && useSession().has('leader')))

export const slots: RecordSlot[] = [
  { at: 'tools', order: 20, view: AnswerButton, when: printable, props: (c) => ({ id: c.record.id }) },
]
