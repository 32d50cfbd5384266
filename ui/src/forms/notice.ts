// The one notice about the last step. It outlives the row or the page where the step was taken.
import { shallowRef } from 'vue'
import { answered, api, sentence } from '../shared/api'
import { useWorkbench } from '../shared/stores/workbench'
import type { RecordView } from '../shared/types'
import { t } from './words'

export interface Notice {
  text: string
  matter?: { id: string; name: string }
  failed?: boolean
  /** The step that can be taken back, by the version that it made. */
  undo?: { title: string; until: number; version: string }
  /** The message for the unit that the step has given work. */
  task?: RecordView['unit_task']
}
type Matter = Pick<RecordView, 'id' | 'number' | 'title' | 'heading'>

export const notice = shallowRef<Notice>()
/** The matter whose message the page shows, so that the notice need not offer it. */
export const messageInView = shallowRef('')
export const dismissNotice = () => { notice.value = undefined }
const named = (m?: Matter) => m && { id: m.id, name: m.title || m.number || m.heading }

/** Shows what was done, without an undo. It replaces the last notice, since Ctrl+Z means what one did last. */
export function announce(text: string, matter?: Matter, failed = false) {
  notice.value = { text, matter: named(matter), failed }
}

/** Shows a step that the box has taken, with an undo if the box offers one. `givesWork` is true of a dispatch and a redo. */
export function announceStep(after: RecordView, text: string, givesWork = false) {
  const undo = after.undo && { ...after.undo, version: after.version }
  notice.value = { text, matter: named(after), undo, task: givesWork ? after.unit_task : undefined }
}

/** Says why a step failed. Without an answer from the box, nobody knows whether it was taken. */
export const announceFailure = (e: unknown, matter?: Matter, doneSoFar = '') =>
  announce(doneSoFar + t(answered(e) ? 'notTaken' : 'unsure', { why: sentence(e) }), matter, true)

export async function undoLast() {
  const last = notice.value
  if (!last?.undo || !last.matter) return
  try {
    await api.post('/records/{id}/undo', { path: { id: last.matter.id }, body: { seen: last.undo.version } })
    notice.value = { text: t('undone', { what: last.undo.title }), matter: last.matter }
  } catch (e) {
    const refused = answered(e) // Otherwise the undo stays on offer: asking again changes nothing.
    const text = t(refused ? 'notUndone' : 'unsure', { why: sentence(e) })
    notice.value = { text, matter: last.matter, failed: true, undo: refused ? undefined : last.undo }
  }
  useWorkbench().tick++
}
