// What features add to a matter's page, in `features/*/record.slot.ts` (console) and `phone-record.slot.ts` (phone).
import type { Slot } from '../../kit/slots'
import type { Facts } from '../facts'
import type { Given } from '../step'
import type { Action, Kind, RecordView, TimelineEntry } from '../types'

export type RecordPlace =
  /** Under the head: what the reader must know before anything else. */
  | 'notice'
  /** Buttons beside the steps. */
  | 'tools'
  /** Links in the menu behind the last button. */
  | 'menu'
  /** Under one entry of the history, which the context names. */
  | 'entry'
  /** After the last entry of the history. */
  | 'history'
  /** Cards at the side. One that has nothing to show draws nothing. */
  | 'side'
  /** A tab beside the conversation. Slots with the same `tab.id` share it. */
  | 'tab'
  /** A dialog that replaces the usual one for the step that the context names. */
  | 'step'

export interface RecordContext {
  record: RecordView
  kind?: Kind
  facts: Facts | null
  closed: boolean
  /** Full values that the reader asked for, by path. */
  revealed: Record<string, string>
  entry?: TimelineEntry
  action?: Action
  reload: () => Promise<void>
  take: (action: Action, given?: Given) => void
  reveal: (path: string) => void
  /** Ends a step's own dialog, with the record if the step was taken. */
  endStep: (after?: RecordView) => void
}

export interface RecordSlot extends Slot<RecordPlace, RecordContext> {
  tab?: {
    id: string
    text: () => string
    /** The page opens on this tab. */
    first?: boolean
    /** Whether what a blocked step lacks at this path is put right in this tab. */
    unlocks?: (path: string) => boolean
  }
}
