import { later } from '../../shared/later'
import type { RecordContext, RecordSlot } from '../../shared/slots/record'
import { responseTab } from '../../shared/conversation/scene'
import { useSession } from '../../shared/stores/session'
import { t } from './words'

const view = later(() => import('./CalloutsView.vue'))
const ours = ({ record }: RecordContext) => useSession().runsDesk && record.custodian === useSession().session?.box.organisation
const props = ({ record }: RecordContext) =>
  ({ record: record.id, village: record.village, closed: record.closed, flood: record.fields.plan?.v === 'flood' })

export const slots: RecordSlot[] = [
  // An alarm about a reply or a dead gateway leads to the call-out's own page.
  {
    at: 'tab', order: 11, tab: { id: 'turnout', text: () => t('people'), first: true }, view,
    props: (c) => ({ record: c.record.id, closed: true }), when: (c) => c.kind.id === 'callout' && ours(c),
  },
  { at: 'tab', order: 12, tab: responseTab, view, props, when: (c) => c.record.response && ours(c) },
  { at: 'side', order: 10, view, props, when: (c) => !c.record.response && c.record.urgency === 'emergency' && ours(c) },
]
