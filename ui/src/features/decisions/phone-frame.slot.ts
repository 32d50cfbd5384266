import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'

export const slots: PhoneSlot[] = [{
  at: 'screen', order: 0, view: later(() => import('./PhoneDecisions.vue')),
  when: ({ place }) => place === 'decisions', props: ({ stepForm }) => ({ stepForm }),
}]
