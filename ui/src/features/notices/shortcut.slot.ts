import type { Shortcut } from '../../forms/shortcuts'
import type { Action, RecordView } from '../../shared/types'

/** Issuing a notice requires nothing of API clients, but a person has to say to whom it goes. */
export const shortcut = (record: RecordView, action: Action): Shortcut | undefined =>
  (record.kind === 'notice' && action.step === 'issue' ? { asks: true } : undefined)
