import { collect } from '../kit/slots'
import type { WorkbenchSlot } from '../shared/slots/workbench'

export const slots = collect(import.meta.glob<{ slots: WorkbenchSlot[] }>('../features/*/workbench.slot.ts', { eager: true }))
