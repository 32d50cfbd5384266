// Words about time, in the wall's language.
import { dateTime, hourMinute } from '../shared/i18n'
import type { Snapshot } from './feed'
import { t } from './i18n'

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour

/** span says how long something lasts: 12 min, 1 h 57 min, 2 d 4 h. Seconds would never stand still. */
export function span(ms: number): string {
  if (ms < minute) return t('wall.span.s')
  if (ms < hour) return t('wall.span.m', { n: Math.floor(ms / minute) })
  const n = Math.floor((ms % hour) / minute)
  if (ms < day) return t(n ? 'wall.span.hm' : 'wall.span.h', { h: Math.floor(ms / hour), n })
  const h = Math.floor((ms % day) / hour)
  return t(h && ms < 10 * day ? 'wall.span.dh' : 'wall.span.d', { d: Math.floor(ms / day), h })
}

/** since says how long an alarm or an incident has lasted. */
export const since = (what: 'alarm' | 'incident', ms: number) => t(`wall.${what}.${ms < minute ? 'now' : 'since'}`, { span: span(ms) })

const zone = 8 * hour
export const seconds = (ms: number) => new Date(ms + zone).toISOString().slice(11, 19)
export const date = (ms: number) => dateTime(ms).slice(0, 10)
export const dayName = (ms: number) => t(`wall.days.${new Date(ms + zone).getUTCDay()}`)
export const weekday = (ms: number) => t('wall.weekday', { day: dayName(ms) })

/** names lists the first few, and how many there are in all. */
export const names = (list: string[], most = 4) =>
  list.length > most ? t('wall.cover.names', { names: list.slice(0, most).join(t('mark.and')), n: list.length }) : list.join(t('mark.and'))

/** subject says what a matter is about, as closely as the box tells. A cry for help goes before its matter's topic. */
export const subject = (row: { cry?: boolean; topic?: string; type_text: string; kind_title: string }) =>
  (!row.cry && row.topic) || row.type_text || row.kind_title

/** crewOf has those of a shift in full where the box gave that, and else masked. */
export const crewOf = (s: Snapshot['duty']): NonNullable<Snapshot['duty']['people']> =>
  s.people ?? [...(s.leader ? [{ name: s.leader, leads: true }] : []), ...s.staff.map((name) => ({ name }))]
/** spaced writes a mobile number as it is read out. */
export const spaced = (phone = '') => phone.replace(/^(1\d\d)(\d{4})(\d{4})$/, '$1 $2 $3')

/** when says a time of today by the clock, an older one by its date. */
export const when = (ms: number, now: number) => (date(ms) === date(now) ? hourMinute(ms) : dateTime(ms).slice(5))
