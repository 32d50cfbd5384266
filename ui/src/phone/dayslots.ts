import { collect } from '../kit/slots'
import type { DaySlot } from '../shared/slots/workbench'

export const slots = collect(import.meta.glob<{ slots: DaySlot[] }>('../features/*/day.slot.ts', { eager: true }))
