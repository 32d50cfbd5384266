import type { RecordSlot } from '../../shared/slots/record'
import { endNotice } from './case'
import CaseNotice from './CaseNotice.vue'

export const slots: RecordSlot[] = [
  {
    at: 'notice', order: 20, view: CaseNotice,
    when: ({ record }) =>
      record.kind === 'mediation' && (record.meet_at || record.next?.step === 'agree_written' || record.dossier?.number || endNotice(record)),
    props: ({ record, take }) => ({ record, onTake: take }),
  },
]
