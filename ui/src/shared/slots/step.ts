// What features add to the form of a step, on the console and the phone (`features/*/step.slot.ts`).
import type { Slot } from '../../kit/slots'
import type { Action, RecordView } from '../types'

export interface StepContext {
  record: RecordView
  action: Action
  /** The fields and inputs that the step asks for. */
  asks?: string[]
  /** What the form holds now. */
  chosen?: Record<string, unknown>
  /** Fills in fields and inputs. */
  take?: (values: Record<string, unknown>) => void
}

/** `proposals` stands with the required fields. A `dialog` replaces the console's form: it gets `record` and emits `done` and `close`. */
export type StepSlot = Slot<'proposals' | 'dialog', StepContext>
