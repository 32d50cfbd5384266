// Who administers a new box: one person, or three who check one another.
import type { components } from '../shared/schema'

type Admin = components['schemas']['SetupAdmin']
type Director = NonNullable<components['schemas']['SetupInput']['director']>
export interface Admins {
  sole: boolean
  /** The sole administrator is also a duty officer. */
  desk: boolean
  /** Three administrators need a second factor. A sole one always does. */
  secondFactor: boolean
  director: Director
  /** A sole administrator is the first of them, so nothing typed is lost by choosing again. */
  people: Admin[]
}

export const newAdmins = (): Admins => ({
  sole: true,
  desk: true,
  secondFactor: true,
  director: 'later',
  people: (['system_admin', 'security_admin', 'audit_admin'] as const).map((role) => ({ role, username: '', name: '', password: '' })),
})

/** Returns that part of the request which founds the box. */
export function adminsOf({ sole, desk, secondFactor, director, people }: Admins) {
  const admins: Admin[] = sole ? [{ ...people[0], role: 'sole_admin', desk }] : people
  return { admins, second_factor: sole || secondFactor, director }
}

/** Only an administrator who does casework can direct the centre. */
export const directors = ({ sole, desk }: Admins): Director[] => (sole && desk ? ['admin', 'later', 'nobody'] : ['later', 'nobody'])

/** Tells whether an earlier one of the three has the same name. */
export const repeats = ({ people }: Admins, i: number) =>
  !!people[i].name.trim() && people.slice(0, i).some((other) => other.name.trim() === people[i].name.trim())

export const complete = (admins: Admins) =>
  adminsOf(admins).admins.every((a, i) => a.username && a.name.trim() && a.password && !repeats(admins, i))
