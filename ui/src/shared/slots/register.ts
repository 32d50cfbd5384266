// What features add to the page of a register, in `features/*/register.slot.ts`.
import type { Slot } from '../../kit/slots'

export interface RegisterContext {
  register: string
  mayAdd: boolean
  /** The words that the list is filtered by, and the titles of the entries that it shows. */
  typed: string
  titles: string[]
  reload: () => Promise<unknown>
}

export type RegisterSlot = Slot<'below', RegisterContext>
