// The conditions of a list: as they stand in the address, and as the box takes them.
import type { Schemas } from '../shared/behind'
import type { Filter } from '../shared/slots/views'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'

/** overTowns: this person works for a county, and lists the matters of its townships. */
export const overTowns = () => {
  const counties = useReference()
    .organisations.filter((o) => o.level === 'county')
    .map((o) => o.code)
  return !!useSession().session?.grants.some(
    (g) => ['county_officer', 'duty_officer', 'leader'].includes(g.role) && counties.includes(g.organisation),
  )
}

export const clocks = ['overdue', 'soon', 'yellow', 'red', 'urged'] as const
const times = ['from', 'to', 'closed']
const conditions = [
  'queue', 'topic', 'family', 'kind', 'state', 'type', 'town', 'village', 'holder', 'source', 'urgency', 'outcome', 'mediator',
  'event_topic', 'typical', 'year', 'open', 'clock', ...times,
]

/** Reads the conditions of an address, also in the form of earlier releases. An empty one lifts a condition of the view. */
export function filterOf(query: Record<string, unknown>): Filter {
  const filter = Object.fromEntries(conditions.filter((key) => key in query).map((key) => [key, String(query[key] ?? '')]))
  if (query.overdue === 'true' || query.queue === 'overdue') filter.clock = 'overdue'
  else if (query.urged === 'true') filter.clock = 'urged'
  else if (query.card) filter.clock = String(query.card)
  if (['all', 'incoming', 'overdue'].includes(filter.queue)) filter.queue = ''
  return filter
}

export const bodyOf = (filter: Filter): Schemas['ListFilter'] =>
  Object.fromEntries(Object.entries(filter).filter(([, v]) => v).map(([key, v]) => [key, times.includes(key) ? Number(v) : v]))
