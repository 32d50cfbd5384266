import type { RecordContext } from '../slots/record'
import { useSession } from '../stores/session'
import { t } from './words'

/** Whether the reader can still send somebody to where a matter happens. */
export const needsSomebodyThere = ({ kind, record }: RecordContext) =>
  useSession().runsDesk && kind.family === 'event' && kind.fields.some((f) => f.type === 'point') && !record.closed

/** The tab of an incident, which several features fill. */
export const responseTab = { id: 'response', text: () => t('talk.response'), first: true }
