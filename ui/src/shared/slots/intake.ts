// What features add to the form of a new matter: `features/*/intake.slot.ts` on the console, `phoneintake.slot.ts` on the phone.
import type { Slot } from '../../kit/slots'
import type { Intake } from '../intake/useIntake'

export interface IntakeContext {
  intake: Intake
  /** The address of a matter. */
  href: (id: string) => string
  /** What the place of the units says while none is proposed. */
  noUnits: string
}

/**
 * `units` has a fixed height above the buttons, and is drawn only where the form can dispatch.
 * `notes` and `related` are beside the form (below it on a phone), where they move no field.
 */
export type IntakeSlot = Slot<'units' | 'notes' | 'related', IntakeContext>
