// What features add to the frame around every page, in `features/*/frame.slot.ts` (console) and `phone-frame.slot.ts` (phone).
import type { Component } from 'vue'
import type { Slot } from '../../kit/slots'

export interface FrameModule<S> {
  slots: S[]
  /** Loads what the slots depend on, when the page opens and with every round of live changes. */
  refresh?: () => unknown
}

/** A notice is a line above the alarm bar. An overlay lies over the page and positions itself. */
export type FrameSlot = Slot<'notice' | 'overlay', null>

export type PhonePlace =
  /** A line under the top bar. */
  | 'notice'
  /** Above every screen. */
  | 'top'
  /** A whole screen, whose `when` looks at the address. */
  | 'screen'
  /** At the foot of the first screen, below the buttons for the phone's look. */
  | 'foot'

export interface PhoneContext {
  /** The first two parts of the address after the #. */
  place: string
  id?: string
  go: (hash: string) => void
  /** Leaves a form so that "back" does not lead into it again. */
  done: (hash?: string) => void
  /** The phone's form for a step. */
  stepForm: Component
}

export interface PhoneSlot extends Slot<PhonePlace, PhoneContext> {
  /** The screen opens before anybody has signed in. */
  anonymous?: boolean
}
