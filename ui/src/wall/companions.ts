// The panels that join a page where its own leave room: on a broad wall, or in the place of those that have nothing to say.

const forStaff: Record<string, string[]> = {
  overview: ['overdue', 'types', 'trend', 'events', 'cards', 'forces', 'mediation', 'profile'],
  incident: ['forces', 'figures', 'duty', 'live', 'roster', 'overdue', 'trend'],
  mediation: ['results', 'states', 'outcomes', 'figures', 'overdue', 'events', 'profile'],
  villages: ['figures', 'types', 'live', 'trend', 'events', 'rates', 'profile'],
  cards: ['rates', 'places', 'states', 'figures', 'live', 'trend', 'events', 'types', 'hours', 'year', 'profile'],
  week: ['events', 'trend', 'places', 'figures', 'states', 'live', 'overdue', 'profile'],
  duty: ['figures', 'live', 'hours', 'overdue', 'places', 'trend', 'rates', 'events', 'states', 'types', 'cards', 'year', 'profile'],
  brief: ['events', 'trend', 'months', 'year', 'disputes', 'profile'],
  county: ['places', 'rates', 'live', 'overdue', 'types', 'events', 'profile'],
}
const forKinds = ['figures', 'trend', 'types', 'states', 'outcomes', 'overdue', 'rates', 'profile']
/** forVisitors say nothing of overdue matters, or of the stage that a matter is at. */
const forVisitors: Record<string, string[]> = {
  profile: ['events', 'disputes', 'rates', 'trend'],
  mediation: ['results', 'events', 'profile', 'year', 'months', 'rates'],
  week: ['events', 'year', 'disputes', 'mediation', 'profile', 'trend', 'example'],
}

/** companionsOf gives them in the order in which they belong to a page. A page that is not listed here stays as it is. */
export function companionsOf(page: string, visitors: boolean, isKind: boolean): string[] {
  if (visitors || page === 'profile') return forVisitors[page] ?? ['year', 'results', 'events', 'profile', 'months', 'disputes']
  return forStaff[page] ?? (isKind ? forKinds : [])
}
