// What console and phone share about evacuation lists.
import type { components } from '../../shared/schema'

type S = components['schemas']
export type Household = S['Household'] & { unsent?: boolean }
export type List = Omit<S['Evacuation'], 'households'> & { households: Household[] }
export type Tick = Required<Pick<S['HouseholdTick'], 'line' | 'state'>> & { people?: number }

/** The last line counts those who are not on the list, so it is never left. */
export function progress({ households }: List) {
  const listed = households.slice(0, -1)
  return {
    people: households.reduce((sum, h) => sum + (h.state === 'moved' ? h.people : 0), 0),
    left: listed.filter((h) => h.state === 'open' || h.state === 'refused').length,
    refusing: listed.filter((h) => h.state === 'refused').length,
  }
}
