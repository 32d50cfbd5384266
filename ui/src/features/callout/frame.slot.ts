import { later } from '../../shared/later'
import type { FrameSlot } from '../../shared/slots/frame'
import { useSession } from '../../shared/stores/session'
import { loadSummons, summons } from './own'

export const slots: FrameSlot[] = [
  { at: 'notice', order: 20, view: later(() => import('./SummonsCards.vue')), when: () => summons.value?.items.length },
]
export const refresh = () => useSession().onlyAdmin || loadSummons()
