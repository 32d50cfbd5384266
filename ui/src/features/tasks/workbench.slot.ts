import type { WorkbenchSlot } from '../../shared/slots/workbench'
import { useSession } from '../../shared/stores/session'
import TasksSide from './TasksSide.vue'

// It comes with the page, so that it pushes nothing down later.
export const slots: WorkbenchSlot[] = [{ at: 'side', order: 5, view: TasksSide, when: () => useSession().runsDesk }]
