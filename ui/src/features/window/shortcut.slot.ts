import type { Shortcut } from '../../forms/shortcuts'
import type { Action, RecordView } from '../../shared/types'

const citizenSources = ['public', 'web', 'hotline', 'phone', 'window']

/** The tick that the citizen was told is asked for only where the box does not tell them itself. */
export function shortcut(record: RecordView, action: Action): Shortcut | undefined {
  // Where the box offers a note on this step, it is the question that the notable reads.
  if (action.step === 'ask_notable' && action.note_title) {
    return { inputs: { relation: 'question' }, known: record.fields['advice/0/who'] ? undefined : { 'advice/0/who': '' } }
  }
  if (!action.fields?.some((f) => f.key === 'informed' && !f.value)) return
  const ticket = record.fields.external_number && record.timeline.some((e) => e.step === 'take_in')
  const follows = record.fields.followed?.v && !record.citizen?.unasked
  const asked = citizenSources.includes(record.fields.source?.v as string) && !follows && !ticket
  return asked ? undefined : { omits: ['informed'] }
}
