import type { RecordSlot } from '../../shared/slots/record'
import { endNotice } from './case'
import CaseNotice from './CaseNotice.vue'
import SettlementCard from './SettlementCard.vue'

export const slots: RecordSlot[] = [
  { at: 'top', order: 20, view: SettlementCard, when: (c) => c.record.settlement, props: ({ record, take }) => ({ record, onTake: take }) },
  {
    at: 'notice', order: 20, view: CaseNotice,
    when: ({ record }) => record.kind === 'mediation' &&
      (record.meet_at || record.next?.step === 'agree_written' || record.dossier?.number || endNotice(record)),
    props: ({ record, take }) => ({ record, onTake: take }),
  },
]
