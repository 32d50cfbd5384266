import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'
import { useBell } from '../../shared/stores/bell'

export const slots: PhoneSlot[] = [
  { at: 'top', order: 10, view: later(() => import('./PhoneCalls.vue')), when: () => useBell().calls.length },
  {
    at: 'screen', order: 0, view: later(() => import('./PhoneDuty.vue')),
    when: ({ place }) => ['now', 'handover', 'relief'].includes(place),
    props: ({ place, go }) => ({ part: place, onTaken: () => go('now'), onCancel: () => go('') }),
  },
  { at: 'foot', order: 20, view: later(() => import('./PhonePosition.vue')) },
]
