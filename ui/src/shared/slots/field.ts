// What features add below a text of several lines in a form, in `features/*/field.slot.ts`.
import { collect, type Slot } from '../../kit/slots'

export type FieldSlot = Slot<'below', { path: string; text: string }>

export const slots = collect(import.meta.glob<{ slots: FieldSlot[] }>('../../features/*/field.slot.ts', { eager: true }))
