// Numbers, sums, dates and times: as people type them, and as the box keeps
// them. What cannot be read stands as it was typed, and the box refuses it by
// name, so that nothing typed goes missing without a word.
import { dateTime, fromInputTime } from './format'
import type { Field } from './types'

type Type = Field['type']
const two = (s: string) => s.padStart(2, '0')

// Digits in words, and as receipts have them, by their value.
const numerals = '\u96f6\u4e00\u4e8c\u4e09\u56db\u4e94\u516d\u4e03\u516b\u4e5d'
const formal = '\u3007\u58f9\u8d30\u53c1\u8086\u4f0d\u9646\u67d2\u634c\u7396'
const powers: Record<string, number> = { '\u5341': 10, '\u62fe': 10, '\u767e': 100, '\u4f70': 100, '\u5343': 1000, '\u4edf': 1000 }
/** inWords reads a whole number as receipts have it: 十五, 伍仟, 壹万贰仟.
 *  五百一 may be 501 or 510, so it is none. */
function inWords(s: string): number | undefined {
  let total = 0, section = 0, digit = 0, unit = 10
  for (const c of s.replace(/\u4e24/g, '\u4e8c')) {
    const n = Math.max(numerals.indexOf(c), formal.indexOf(c))
    if (n >= 0) {
      if (digit) return undefined // 二四
      digit = n
      if (!n) unit = 10
    } else if (powers[c] && (digit || !(total + section))) {
      unit = powers[c]
      section += (digit || 1) * unit
      digit = 0
    } else if (c === '\u4e07' && section + digit) {
      unit = 1e4
      total = (section + digit) * unit
      section = digit = 0
    } else return undefined
  }
  return s && (!digit || unit === 10) ? total + section + digit : undefined
}
function sum(s: string): number | undefined {
  const text = s.replace(/[,\s]/g, '').replace(/^(\u4eba\u6c11\u5e01)?\u00a5?/, '').replace(/\u5757\u94b1?/, '\u5143')
  // 800, ¥1,200.50, 3万, 1.5万元, 3千, 500块, 5000元整
  const [, digits, many] = /^(\d+\.?\d{0,6}|\.\d{1,6})([\u4e07wW\u5343\u767e]?)(?:\u5143[\u6574\u6b63]?)?$/.exec(text) ?? []
  if (digits) {
    const fen = Number(digits) * 100 * (many ? (powers[many] ?? 1e4) : 1)
    return Math.abs(fen - Math.round(fen)) < 1e-3 ? Math.round(fen) : undefined
  }
  const whole = inWords(text)
  if (whole !== undefined) return whole * 100 // 五千
  // 伍仟元整, 壹佰元伍角
  const parts = /^([^\u5143\u5706\u89d2\u5206\u6574\u6b63\d]+)[\u5143\u5706](?:(.)\u89d2)?(?:\u96f6?(.)\u5206)?[\u6574\u6b63]?$/
    .exec(text)
    ?.slice(1)
    .map((part) => inWords(part ?? '\u96f6'))
  return parts?.every((n) => n !== undefined) ? parts[0]! * 100 + parts[1]! * 10 + parts[2]! : undefined
}
function count(s: string): number | undefined {
  const text = s.replace(/[,\s]/g, '').replace(/(.)[\u4eba\u540d\u4f4d\u6237\u4ef6\u6b21\u4e2a\u5c81\u5bb6\u4efd]$/, '$1')
  return /^\d+$/.test(text) ? Number(text) : inWords(text)
}
function day(s: string): string | undefined {
  // 2026-12-31, 2026.12.31, 20261231, 2026年12月31日
  const [, year, ...rest] = /^(\d{4})(?:(\d\d)(\d\d)|\D+(\d{1,2})\D+(\d{1,2})\D?)$/.exec(s) ?? []
  const [month, date] = rest.filter(Boolean)
  const iso = month && `${year}-${two(month)}-${two(date)}`
  const exists = new Date(`${iso}T00:00Z`) // not 30 February, which some browsers take for 2 March
  return iso && !Number.isNaN(+exists) && exists.toISOString().startsWith(iso) ? iso : undefined
}
function moment(s: string): number | undefined {
  const [, date, hour, minute] = /^(.+?)[T\s]+(\d{1,2})\D(\d\d)\D?$/.exec(s) ?? []
  const on = date && day(date)
  return on && Number(hour) < 24 && Number(minute) < 60 ? fromInputTime(`${on}T${two(hour)}:${minute}`) : undefined
}
const readers: Partial<Record<Type, (s: string) => unknown>> = { money: sum, int: count, date: day, time: moment }

/** read gives the value that a text means, '' for none, or the text itself. */
export function read(type: Type, text: string): unknown {
  const reader = readers[type]
  const s = text.normalize('NFKC').trim() // full-width digits are digits
  return reader ? s && (reader(s) ?? s) : text
}
/** written gives a value as people type it; money is kept in fen. */
export function written(type: Type, value: unknown): string {
  if (typeof value !== 'number') return String(value ?? '')
  if (type === 'time') return dateTime(value)
  return String(type === 'money' ? value / 100 : value)
}
/** isRead tells whether a value is of its type, not a text that nobody could read. */
export const isRead = (type: Type, value: unknown) =>
  !readers[type] || typeof value !== 'string' || value === '' || (type === 'date' && day(value) === value)

const greetings = /^(((.{0,5}(领导|书记|主任|镇长|同志)们?[，,：:]?)([你您]们?)?好|([你您]们?|大家|[早晚]上|[上下]午)好|在吗|喂+|hello|hi)([\s\p{P}]+|$))+/iu

/** Removes the greeting from the start of a text, so that it does not become a title. */
export const withoutGreeting = (text: string) => text.replace(greetings, '')
