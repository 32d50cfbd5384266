import { later } from '../../shared/later'
import type { DaySlot } from '../../shared/slots/workbench'

// The phone lists rounds stop by stop and counts visits that it has not sent yet, so this stands in for the inbox's rows.
export const slots: DaySlot[] = [{ at: 'rounds', order: 10, view: later(() => import('./PhoneRounds.vue')) }]
