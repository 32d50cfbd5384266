import type { Shortcut } from '../../forms/shortcuts'
import type { Action, RecordView } from '../../shared/types'

/** A result that a unit sent by link or text, and that waits for the desk to record it, is not typed again. */
export const shortcut = ({ unit_task: task }: RecordView, action: Action): Shortcut | undefined =>
  (action.step === 'resolve' && task?.result ? { known: { result: task.result } } : undefined)
