import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'

export const slots: PhoneSlot[] = [{
  at: 'screen', order: 0, view: later(() => import('./PhoneVisit.vue')),
  when: ({ place }) => place === 'visit', props: ({ id, done }) => ({ id, onDone: done }),
}]
