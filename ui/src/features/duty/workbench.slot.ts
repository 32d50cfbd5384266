import type { WorkbenchSlot } from '../../shared/slots/workbench'
import { useSession } from '../../shared/stores/session'
import ShiftSide from './ShiftSide.vue'

// It comes with the page, so that it pushes nothing down later.
export const slots: WorkbenchSlot[] = [{ at: 'side', order: 10, view: ShiftSide, when: () => useSession().runsDesk }]
