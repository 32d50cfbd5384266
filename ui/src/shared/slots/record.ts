// What features add to a matter's page, in `features/*/record.slot.ts` (console) and `phone-record.slot.ts` (phone).
import type { Steps } from '../../forms/useSteps'
import type { Slot } from '../../kit/slots'
import type { Facts } from '../facts'
import type { Given } from '../step'
import type { Action, Kind, RecordView, TimelineEntry } from '../types'

export type RecordPlace =
  /** Under the head: what the reader must know before anything else. */
  | 'notice'
  /** A button beside the steps. It is one of the page's three, and must not be loaded later, or it would move the others. */
  | 'tools'
  /** Links under the menu's entry for printing. */
  | 'print'
  /** Under one entry of the history, which the context names. */
  | 'entry'
  /** Above the facts at the console's side. It must not load later, or they would move. */
  | 'top'
  /** Cards at the side. One that has nothing to show draws nothing. */
  | 'side'
  /** A tab beside the conversation. Slots with the same `tab.id` share it. */
  | 'tab'

export interface RecordContext {
  record: RecordView
  kind: Kind
  facts: Facts
  /** Full values that the reader asked for, by path. */
  revealed: Record<string, string>
  entry?: TimelineEntry
  reload: () => Promise<void>
  take: (action: Action, given?: Given) => void
  reveal: (path: string) => void
  /** On the phone, where a feature draws the button of the next step. */
  steps?: Steps
  main?: Action
}

export interface RecordSlot extends Slot<RecordPlace, RecordContext> {
  tab?: {
    id: string
    text: () => string
    /** The page opens on this tab. */
    first?: boolean
  }
}
