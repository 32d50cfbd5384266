// The headings under which the registers stand.
export const groups = ['people', 'places', 'rules', 'own'] as const
const people = ['association', 'committee', 'expert', 'grid_team', 'group', 'mediator', 'proxy_point', 'volunteer', 'volunteering']
const places = ['camera', 'danger_zone', 'force', 'goods', 'sensor', 'service', 'shelter', 'site']

/** The id of a register that a township made itself holds the township's code and a slash. */
export function groupOf(register: string): typeof groups[number] {
  if (register.includes('/')) return 'own'
  return people.includes(register) ? 'people' : places.includes(register) ? 'places' : 'rules'
}
