import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { awaitsApproval } from './approval'

export const slots: RecordSlot[] = [{ at: 'notice', order: 50, view: later(() => import('./NamesNote.vue')), when: awaitsApproval }]
