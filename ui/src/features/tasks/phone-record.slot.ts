import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [{
  at: 'tab', order: 6, view: later(() => import('../../forms/message/TaskMessage.vue')), when: ({ record }) => record.unit_task,
  props: ({ record, reload }) => ({ record: record.id, task: record.unit_task, onNoted: reload }),
}]
