// What features know about a step before anybody is asked, from `features/*/shortcut.slot.ts`.
import type { Values } from '../shared/step'
import type { Action, RecordView } from '../shared/types'

export interface Shortcut {
  /** Values with which the step's form begins. */
  known?: Values
  /** Inputs that the form sends without showing them. */
  inputs?: Values
  /** Fields that the form leaves out, because another one asks the same. */
  omits?: string[]
  /** What the step's title states, so that one click records it. The page must show the step's text for the citizen. */
  confirms?: Values
  /** The console opens a form although the step requires nothing. */
  asks?: boolean
}
type Finder = (record: RecordView, action: Action) => Shortcut | undefined

const finders = Object.values(import.meta.glob<{ shortcut: Finder }>('../features/*/shortcut.slot.ts', { eager: true }))

/** Where two features know the same part, the first decides. */
export const shortcutOf = (record: RecordView, action: Action): Shortcut =>
  Object.assign({}, ...finders.map(({ shortcut }) => shortcut(record, action)).reverse())
