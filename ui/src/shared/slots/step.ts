// What features add to the form of a step, on the console and the phone (`features/*/step.slot.ts`).
import type { Slot } from '../../kit/slots'
import type { Action, RecordView } from '../types'

export interface StepContext {
  record: RecordView
  action: Action
  /** The fields and inputs that the step asks for. */
  asks?: string[]
  /** Fills in fields and inputs. */
  take?: (values: Record<string, unknown>) => void
  /** Takes the step with this unit as its receiver. */
  sendTo?: (unit: string) => void
  /** Sets what is saved before the form is sent. The form stays open unless that resolves to true. */
  before?: (save?: () => Promise<boolean>) => void
}

/**
 * `units` is a place of fixed height above the receiver of a dispatch, and `notes` is below the buttons.
 * `closing` is the end of the form that closes or files a mediation case.
 * A `dialog` replaces the console's form: it gets `record` and its `props`, and emits `done` and `close`.
 * A `phoneDialog` replaces the phone's form. It gets the same, and does not use the outbox.
 */
export type StepSlot = Slot<'units' | 'notes' | 'closing' | 'dialog' | 'phoneDialog', StepContext>
