import type { RecordContext } from '../../shared/slots/record'

/** A typical case that is not issued yet. Its readers are told that names may remain in it. */
export const awaitsApproval = ({ record }: RecordContext) => record.kind === 'typical_case' && record.state === 'draft'
