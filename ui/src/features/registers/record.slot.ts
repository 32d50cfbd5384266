import { later } from '../../shared/later'
import type { RecordSlot } from '../../shared/slots/record'
import { needsSomebodyThere } from '../../shared/conversation/scene'
import { useSession } from '../../shared/stores/session'

export const slots: RecordSlot[] = [
  {
    at: 'side', order: 4, view: later(() => import('./MatterAdvice.vue')),
    when: (c) => c.record.holder === c.record.custodian && useSession().has('duty_officer', 'leader', 'county_officer', 'petition_officer')
      && c.record.actions.some((a) => a.allowed && (a.step === 'accept' || a.holder === 'to')),
    props: ({ record, kind, take }) => ({ record, kind, take }),
  },
  { at: 'side', order: 31, view: later(() => import('./NearPlaces.vue')), when: needsSomebodyThere, props: (c) => ({ id: c.record.id }) },
  {
    at: 'side', order: 5, view: later(() => import('./CameraTrial.vue')), props: (c) => ({ id: c.record.id }),
    when: (c) => c.record.kind === 'camera' && c.record.state === 'active' && useSession().runsDesk,
  },
  {
    at: 'side', order: 40, view: later(() => import('./UsesPanel.vue')), when: (c) => c.kind.family === 'register',
    props: (c) => ({ id: c.record.id }),
  },
]
