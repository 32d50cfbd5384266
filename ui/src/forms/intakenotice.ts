// What the form of a new matter says when it has ended.
import type { Schemas } from '../shared/behind'
import type { Ending } from '../shared/intake/saving'
import type { RecordView, Registered } from '../shared/types'
import { announce, announceStep } from './notice'
import { t } from './words'

export function announceIntake(matter: Registered | RecordView, how: Ending, added?: Schemas['AddedCall']) {
  const record = matter as RecordView
  if (how === 'dispatched') announceStep(record, t('registeredTo', { unit: record.holder_name }), true)
  else if (added?.not_merged) announce(t('notJoined', { why: added.not_merged }), matter, true)
  // Only the box knows whether the holder was alerted.
  else if (how === 'joined') announce(added?.notes?.find((note) => note.id === 'called_again')?.text ?? t('joined'), matter)
  else announce(t('registered', { number: matter.number ?? matter.kind_title }), matter)
}
