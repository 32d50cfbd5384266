import { later } from '../../shared/later'
import { calls } from '../../shared/live'
import type { FrameSlot } from '../../shared/slots/frame'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'

export const slots: FrameSlot[] = [
  {
    at: 'notice', order: 10, view: later(() => import('./HeldSends.vue')),
    when: () => useWorkbench().bench?.held_sends, props: () => ({ class: 'away noprint' }),
  },
  {
    at: 'notice', order: 15, view: later(() => import('./warnings/WarningsInForce.vue')),
    when: () => useWorkbench().bench?.warnings, props: () => ({ linked: useSession().runsDesk }),
  },
  { at: 'overlay', order: 30, view: later(() => import('./CallBar.vue')), when: () => calls.value },
]
