import { later } from '../../shared/later'
import type { RecordContext, RecordSlot } from '../../shared/slots/record'
import { serverNow } from '../../shared/live'
import type { Given } from '../../shared/step'
import { useSession } from '../../shared/stores/session'
import { responseTab } from '../../shared/conversation/scene'

function ask({ record, take }: RecordContext, step: string, given: Given) {
  const action = record.actions.find((a) => a.step === step)
  if (action) take(action, given)
}

export const slots: RecordSlot[] = [
  {
    at: 'tab', order: 10, tab: responseTab, view: later(() => import('./ReportPanel.vue')),
    when: ({ record }) => record.response && (useSession().runsDesk || record.response.report.may_take),
    props: (c) => ({ record: c.record, onDone: c.reload, onReport: (kind: string) => ask(c, 'report', { inputs: { kind } }) }),
  },
  {
    at: 'tab', order: 11, tab: responseTab, view: later(() => import('./IncidentPanel.vue')), when: (c) => c.record.response,
    props: (c) =>
      ({ record: c.record, onDone: c.reload, onPeople: () => ask(c, 'people', { values: { counted_at: Math.round(serverNow.value) } }) }),
  },
]
