import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'
import { useWorkbench } from '../../shared/stores/workbench'

export const slots: PhoneSlot[] = [{
  at: 'later', order: 10, view: later(() => import('./DueList.vue')),
  props: () => ({ href: (id: string) => `#r/${id}`, tick: useWorkbench().tick }),
}]
