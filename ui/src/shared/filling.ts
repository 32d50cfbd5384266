// What a form can fill in by itself, so that nobody types it again. It all stands
// in the form and can be changed there.
import { date } from './format'
import { itemsOf } from './group'
import { now } from './live'
import type { DocumentType, Field, Kind } from './types'

type Values = Record<string, unknown>
const empty = (v: unknown) => v === undefined || v === ''

/** tells: each item of such a group says when it was, and what came of it. */
const tells = (f: Field) => !!f.fields?.some((part) => part.type === 'time' && part.required)

/** entered gives a new entry of a group in which each step writes one, and today as the day on which a step sends something. */
export function entered(fields: { field: Field; required: boolean }[], standing: Values): Values {
  const entries = Object.fromEntries(fields
    .filter((a) => a.required && a.field.type === 'group' && tells(a.field))
    .map(({ field }) => [`${field.key}/${itemsOf(field.key, Object.keys(standing)).length}/${field.fields![0].key}`, '']))
  const sends = fields.some((a) => a.required && a.field.key === 'sent_on') && empty(standing.sent_on)
  return sends ? { ...entries, sent_on: date(now()) } : entries
}

/** written gives the fields of a new document: what the matter has under the same
 *  name, what was entered for the same occasion, and today as its day. */
export function written(kind: Kind, document: DocumentType, item: number, standing: Values): Values {
  const parts = document.fields ?? []
  const at = parts.find((f) => f.type === 'time' && f.required)
  const diary = at && kind.fields.find((f) => tells(f) && f.fields!.some((part) => part.key === at.key))
  const entries = diary ? itemsOf(diary.key, Object.keys(standing)) : []
  const entry = diary && entries.length ? `${diary.key}/${entries[item] ?? entries[entries.length - 1]}/` : undefined
  return Object.fromEntries(parts
    .map((f) => {
      const known = (entry && standing[entry + f.key]) ?? standing[f.key]
      if (f.type === 'text' && f.max && [...String(known ?? '')].length > f.max) return [f.key, undefined] // The box would refuse it.
      return [f.key, empty(known) && f.type === 'date' && f.required && !f.future ? date(now()) : known]
    })
    .filter(([, v]) => !empty(v)))
}

/** plans are groups whose items fall due one after another, and what the matter
 *  itself says of the next that is open. */
const plans = [
  { group: 'instalments', done: 'paid_on', next: { perform_by: 'due_on' } },
  { group: 'milestones', done: 'done_on', next: { next_on: 'due_on', assigned: 'who' } },
]
export const inPlan = (path: string) => plans.some((plan) => path.startsWith(`${plan.group}/`))
/** nextDue follows such plans: the day of the first item that is open, and who has it. */
export function nextDue(values: Values): Values {
  const out: Values = {}
  for (const plan of plans) {
    const of = (n: number, key: string) => values[`${plan.group}/${n}/${key}`]
    const items = itemsOf(plan.group, Object.keys(values)).filter((n) => !empty(of(n, 'due_on')))
    const open = items.filter((n) => empty(of(n, plan.done))).sort((a, b) => String(of(a, 'due_on')).localeCompare(String(of(b, 'due_on'))))
    for (const [field, part] of Object.entries(plan.next))
      if (open.length && !empty(of(open[0], part))) out[field] = field === 'assigned' ? [of(open[0], part)] : of(open[0], part)
      else if (items.length && field === 'next_on') out[field] = '' // all is done
  }
  return out
}
