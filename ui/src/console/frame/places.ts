// The places of the menu: which ones a person has, in which order, and under which name.
import { mainView } from '../../list/builtin'
import type { PlaceId, Who } from '../../shared/features'
import { t, type Key } from './words'

const office: PlaceId[] = ['workbench', 'matters', 'contacts', 'figures']
const placesOfRole: Record<string, PlaceId[]> = {
  duty_officer: [...office, 'duty', 'rounds'],
  county_officer: [...office, 'cases'],
  mediator: [...office, 'cases'],
  justice_officer: [...office, 'cases', 'rounds'],
  petition_officer: office,
  station_officer: [...office, 'rounds'],
  village_cadre: [...office, 'rounds'],
  grid_member: [...office, 'rounds'],
}
const inOrder: PlaceId[] = ['workbench', 'matters', 'duty', 'cases', 'rounds', 'contacts', 'figures']
/** The places of the three administrators, merged for one person who is all three. */
const administration: PlaceId[] = ['health', 'organisations', 'rules', 'systems', 'county', 'data', 'audit']

/** Somebody who administers the box and works its desk has the desk's menu, and these places under the settings. */
export const placesUnderSettings = (who: Who): PlaceId[] => (who.soleAdmin && !who.onlyAdmin ? administration : [])

/** Returns the person's places, home first. Nobody has more than seven, however many roles they hold. */
export function placesOf(who: Who): PlaceId[] {
  if (who.soleAdmin) return who.onlyAdmin ? administration : inOrder.filter((place) => placesOfRole.duty_officer.includes(place))
  // One of three administrators holds no other role.
  if (who.has('system_admin')) return ['health', 'organisations', 'rules', 'systems', 'displays', 'county', 'data']
  if (who.has('security_admin')) return ['accounts', 'roles', 'signIn', 'health', 'county']
  if (who.has('audit_admin')) return ['audit', 'health', 'county']
  if (!who.has('leader')) return inOrder.filter((place) => who.roles.some((role) => (placesOfRole[role] ?? office).includes(place)))
  const alsoHandles = who.roles.some((role) => role !== 'leader')
  return ['overview', 'approvals', ...(alsoHandles ? ['workbench' as const] : []), 'matters', 'duty', 'figures', 'contacts']
}

const namesOfRole: Record<string, Partial<Record<PlaceId, Key>>> = {
  mediator: { contacts: 'place.directory', figures: 'place.allowance' },
  petition_officer: { contacts: 'place.directory' },
  station_officer: { figures: 'place.unitScore' },
  village_cadre: { figures: 'place.rewards' },
  grid_member: { figures: 'place.rewards' },
}

/** A place has a role's own name only where all the person's roles agree on it. */
export function nameOf(place: PlaceId, who: Who): string {
  if (place === 'matters') return mainView(who).title()
  if (place === 'organisations' && who.soleAdmin) return t('place.people')
  const [name, ...others] = who.roles.map((role) => namesOfRole[role]?.[place])
  return name && others.every((other) => other === name) ? t(name) : t(`place.${place}`)
}
