// What a thumb does with a matter: the next step, a call, the way there.
import { api } from '../api'
import { stepParcel } from '../deliver'
import { useReference } from '../stores/reference'
import { useSession } from '../stores/session'
import type { RecordView } from '../types'
import { ahead } from './ahead'
import { keptMatters } from './along'
import { post, waiting } from './post'
import { t } from './words'

/** How a proposed wording, which is always Chinese, introduces the place. */
const placeLabel = '\u53d1\u751f\u5730\u70b9\uff1a'

export const waitingOn = (id: string) => waiting.value.filter((x) => x.record === id)

export function asItWillBe(record: RecordView): RecordView {
  const kind = useReference().kind(record.kind)
  return kind ? ahead(record, kind, waitingOn(record.id).flatMap((x) => x.step ?? []), useSession().has) : record
}

/** A unit that cannot read the field finds the place in the desk's wording, which is a note. */
const wordedPlace = ({ timeline }: RecordView) =>
  timeline.flatMap((e) => String(e.note?.v ?? '').split('\n')).filter((line) => line.startsWith(placeLabel)).pop()?.slice(placeLabel.length)
export function placeOf(record: RecordView) {
  const { village, place } = record.fields
  const where = place?.hidden ? wordedPlace(record) : place?.full ?? keptMatters.place(record.id) ?? place?.v
  return [village?.text, where].filter(Boolean).join(' ')
}

/** pointOf is in 1e-6 degree; exact for those who may know. */
export function pointOf({ fields }: RecordView): { lng: number; lat: number } | undefined {
  const [lng, lat] = String(fields['point/exact']?.v ?? '').split(',').map(Number)
  if (lng && lat) return { lng, lat }
  return fields['point/lng']?.v ? { lng: fields['point/lng'].v as number, lat: fields['point/lat'].v as number } : undefined
}

export const phoneOf = (record: RecordView) =>
  Object.keys(record.fields).sort((a, b) => a.length - b.length).find((path) => /phone$/.test(path) && record.fields[path].revealable)

/** An emergency's scene has a button of its own for the call. */
export const offersCall = (record: RecordView) => !record.scene?.phone && !!phoneOf(record)
export const hasWay = (record: RecordView) => !!(pointOf(record) || record.village)

/** call dials the person concerned. The number is masked until then, and the matter has that they were called. */
export async function call(record: RecordView) {
  const body = { path: phoneOf(record)!, reason: 'contact' }
  const value = record.fields[body.path].full ?? (await api.post('/records/{id}/reveal', { path: { id: record.id }, body })).value
  await post({ ...stepParcel(record, { step: 'note', title: t('called'), effect: 'note' }), body: { note: t('called') } })
  location.href = `tel:${value}`
}
