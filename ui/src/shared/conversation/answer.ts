import type { RecordView } from '../types'

/** The step that writes to the holder of a receipt. A petition's step `reply` is its written opinion. */
export const answerStep = (record: Pick<RecordView, 'kind'>) => (record.kind === 'event' ? 'reply' : 'answer')
