// Reads a mediation case as its page has it.
import { date } from '../../shared/format'
import { itemsOf } from '../../shared/group'
import { now } from '../../shared/live'
import type { RecordView } from '../../shared/types'

export const offers = (record: RecordView, step: string) => record.actions.some((a) => a.step === step)

/** The day of the agreement if it was to be performed at once, and otherwise today. */
export const likelyPerformedOn = ({ fields }: RecordView) =>
  (fields.performance_kind?.v === 'immediate' && fields.agreed_on?.v) || date(now())

/** The notice with which a case ended without an agreement. */
export const endNotice = ({ fields, papers = [], state }: RecordView) =>
  state !== 'mediating' && ['failed', 'terminated', 'rejected'].includes(fields.outcome?.v as string)
    ? papers.filter((p) => /^(end_notice\.\d+$|reject_notice)/.test(p.id)).pop()
    : undefined

export const yuan = (fen = 0) => (fen / 100).toLocaleString('en', { minimumFractionDigits: fen % 100 ? 2 : 0 })

/** The number of the next document of a type. */
export const nextItem = (record: RecordView, type: string) =>
  Math.max(0, ...(record.documents ?? []).filter((d) => d.type === type).map((d) => d.n + 1))

/** Whether an instalment without an amount is still to be performed. */
export const hasOpenDuty = ({ fields }: RecordView) =>
  itemsOf('instalments', Object.keys(fields)).some((n) => !fields[`instalments/${n}/amount`]?.v && !fields[`instalments/${n}/paid_on`])

/** The parties for whom their representatives sign. */
export const represented = ({ fields }: RecordView) =>
  itemsOf('parties', Object.keys(fields)).filter((n) => fields[`parties/${n}/represented`]?.v && !fields[`parties/${n}/representative`]?.v)
