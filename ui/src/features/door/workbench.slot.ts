import { later } from '../../shared/later'
import type { WorkbenchSlot } from '../../shared/slots/workbench'

export const slots: WorkbenchSlot[] = [
  { at: 'dialog', order: 10, view: later(() => import('./HeldSends.vue')), when: ({ row }) => row?.source === 'sends' },
]
