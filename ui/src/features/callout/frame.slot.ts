import { later } from '../../shared/later'
import type { FrameSlot } from '../../shared/slots/frame'
import { useSession } from '../../shared/stores/session'
import { loadSummons, summons } from './own'

const isCalled = () => summons.value?.items.length || summons.value?.states.length

export const slots: FrameSlot[] = [
  { at: 'notice', order: 20, view: later(() => import('./SummonsCards.vue')), when: isCalled },
]
export const refresh = () => useSession().onlyAdmin || loadSummons()
