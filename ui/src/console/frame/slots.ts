// What features add to the console's frame.
import { collect } from '../../kit/slots'
import type { FrameModule, FrameSlot } from '../../shared/slots/frame'

const modules = import.meta.glob<FrameModule<FrameSlot>>('../../features/*/frame.slot.ts', { eager: true })
export const slots = collect(modules)
export const refreshFeatures = () => Object.values(modules).forEach((module) => void module.refresh?.())
