// What the list of records can be asked for.
import type { Key } from '../shared/i18n'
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

/** clocks of the list's filter, as conditions of the server. */
export const clockFilters: Record<string, { text: Key; query: (now: number) => Record<string, string> }> = {
  overdue: { text: 'bench.overdue', query: () => ({ overdue: 'true' }) },
  soon: { text: 'list.soon', query: (now) => ({ due: String(now + 24 * 3_600_000) }) },
  yellow: { text: 'places.yellow', query: () => ({ card: 'yellow' }) },
  red: { text: 'places.red', query: () => ({ card: 'red' }) },
  urged: { text: 'list.urged', query: () => ({ urged: 'true' }) },
}
