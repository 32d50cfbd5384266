import type { Shortcut } from '../../forms/shortcuts'
import { itemsOf } from '../../shared/group'
import { useSession } from '../../shared/stores/session'
import type { Action, RecordView } from '../../shared/types'
import { likelyPerformedOn, nextItem, offers, represented } from './case'

export function shortcut(record: RecordView, action: Action): Shortcut | undefined {
  if (record.kind !== 'mediation') return
  const at = (path: string) => record.fields[path]?.v
  const known = (values: Record<string, unknown>) => Object.fromEntries(Object.entries(values).filter(([, v]) => v !== undefined))
  const parties = itemsOf('parties', Object.keys(record.fields))
  if (action.effect === 'document') {
    const me = useSession().session?.user.name
    return { known: known({
      'documents/acceptance_form/0/registrar': me,
      'documents/agreement/0/copies': parties.length + 1,
      'documents/back_cover/0/compiled_by': me,
      'documents/end_notice/0/reason': at('end_reason'),
      [`documents/follow_up/${nextItem(record, 'follow_up')}/visitor`]: me,
      [`documents/mediation_record/${nextItem(record, 'mediation_record')}/recorder`]: me,
    }) }
  }
  switch (action.step) {
    case 'agree_written': {
      const dated = known({ agreed_on: at('documents/agreement/0/signed_on') })
      if (represented(record).length) return { known: dated, asks: true } // Their form also asks for the authority.
      // Only the versions of the kind that draft an agreement give this step a title that states the signatures.
      const ready = offers(record, 'draft_agreement') && record.next?.step === action.step && dated.agreed_on && at('performance_kind')
      const signed = Object.fromEntries(parties.map((n) => [`parties/${n}/signed`, true]))
      const confirms = ready ? { ...dated, ...signed, mediator_signed: true, stamped: true } : undefined
      return { known: dated, confirms, omits: ['authority_signed'] }
    }
    case 'agree_oral':
      return { known: known({ agreed_on: at('documents/oral_agreement_form/0/reached_on') }) }
    case 'apply_confirmation': {
      const paper = `documents/judicial_confirmation/${nextItem(record, 'judicial_confirmation') - 1}`
      // The box refuses the step without its own tick for the same check.
      const values = known({ confirmation_applied_on: at(`${paper}/applied_on`), confirmation_scope: true })
      return { known: values, omits: ['confirmation_scope'] }
    }
    case 'perform':
      return { known: { performed_on: likelyPerformedOn(record) } }
    case 'accept':
    case 'archive':
      return { asks: true }
    case 'close':
      return { asks: true, omits: ['prevented'] } // The box derives it from the two particular ticks.
  }
}
