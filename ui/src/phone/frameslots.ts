// What features add to the phone's frame.
import { collect } from '../kit/slots'
import { later } from '../shared/later'
import type { FrameModule, PhoneContext, PhoneSlot } from '../shared/slots/frame'

const modules = import.meta.glob<FrameModule<PhoneSlot>>('../features/*/phone-frame.slot.ts', { eager: true })
export const slots = collect(modules)
export const refreshFeatures = () => Object.values(modules).forEach((module) => void module.refresh?.())

const stepForm = later(() => import('./PhoneStep.vue'))
export const go = (hash: string) => { location.hash = hash }
export const done = (hash = '') => location.replace(`#${hash}`)
export const contextOf = (place = '', id?: string): PhoneContext => ({ place, id, go, done, stepForm })
