import { later } from '../../shared/later'
import type { DaySlot } from '../../shared/slots/workbench'

export const slots: DaySlot[] = [{ at: 'overview', order: 10, view: later(() => import('./GlanceView.vue')) }]
