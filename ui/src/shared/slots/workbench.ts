// What features add to the inbox's pages, in `features/*/workbench.slot.ts` (console) and `day.slot.ts` (the phone's first screen).
import type { Slot } from '../../kit/slots'
import type { components } from '../schema'
import type { RecordView, Row } from '../types'

/** `side` is the workbench's side column. `dialog` is the content of the dialog of a row that opens no page. */
export type WorkbenchSlot = Slot<'side' | 'dialog', { row?: components['schemas']['InboxRow']; close?: () => void }>

/** `overview` follows a leader's approvals and `rounds` the inbox. `scene` and `buttons` are parts of a matter's card. */
export type DaySlot = Slot<'overview' | 'rounds' | 'scene' | 'buttons', { row?: Row; record?: RecordView }>
