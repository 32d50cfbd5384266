import { later } from '../../shared/later'
import type { PhoneSlot } from '../../shared/slots/frame'
import { deliver } from '../../shared/offline/post'
import { loadSummons, summons } from './own'

export const slots: PhoneSlot[] = [
  { at: 'top', order: 20, view: later(() => import('./SummonsCards.vue')), when: () => summons.value, props: () => ({ deliver }) },
  { at: 'foot', order: 10, view: later(() => import('./ReachLine.vue')) },
]
export const refresh = loadSummons
