// What features add to the form of a step.
import { collect } from '../kit/slots'
import type { StepSlot } from '../shared/slots/step'

export const slots = collect(import.meta.glob<{ slots: StepSlot[] }>('../features/*/step.slot.ts', { eager: true }))
