import TaskMessage from '../../forms/message/TaskMessage.vue'
import type { RecordSlot } from '../../shared/slots/record'

export const slots: RecordSlot[] = [{
  at: 'top', order: 2, view: TaskMessage, when: ({ record }) => record.unit_task,
  props: ({ record, take }) => {
    const reword = record.actions.find((action) => action.step === 'reword')
    return { record: record.id, task: record.unit_task, edit: reword && (() => take(reword)) }
  },
}]
