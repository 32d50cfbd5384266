import { responseTab } from '../../shared/conversation/scene'
import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { useSession } from '../../shared/stores/session'

export const slots: RecordSlot[] = [{
  at: 'tab', order: 11.5, tab: responseTab, view: later(() => import('./EvacuationPanel.vue')),
  when: ({ record }) => record.response && useSession().has('duty_officer', 'leader', 'station_officer') &&
    record.custodian === useSession().session?.box.organisation,
  props: ({ record }) => ({ record: record.id, closed: record.closed }),
}]
