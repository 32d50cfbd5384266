// What features add wherever somebody must know how things stand, in `features/*/situation.slot.ts`.
import { collect, type Slot } from '../../kit/slots'

/** `response` follows a running response in the situation view, the handover and the dialog that ends it. `forces` is a card. */
export type SituationSlot = Slot<'response' | 'forces', { record?: string }>

export const slots = collect(import.meta.glob<{ slots: SituationSlot[] }>('../../features/*/situation.slot.ts', { eager: true }))
