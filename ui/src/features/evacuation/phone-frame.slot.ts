import type { PhoneSlot } from '../../shared/slots/frame'
import { useSession } from '../../shared/stores/session'
import { lists, loadLists } from './own'
import PhoneEvacuation from './PhoneEvacuation.vue'

// It is part of the first chunk, since the signal may be gone by the time that somebody opens a list.
export const slots: PhoneSlot[] = [
  { at: 'top', order: 21, view: PhoneEvacuation, when: ({ place }) => !place && lists.value.length },
  { at: 'screen', order: 1, view: PhoneEvacuation, when: ({ place }) => place === 'evacuation', props: ({ id }) => ({ id: id ?? '-' }) },
]
export const refresh = () => useSession().has('grid_member', 'village_cadre', 'station_officer') && loadLists()
