// Entries of registers that a field offers: found by name, pinyin or initials,
// those first that have codes or places in common with the matter.
import { api } from './api'
import { useReference } from './stores/reference'
import type { components } from './schema'
import type { Field, Kind, Value } from './types'

export type Entry = components['schemas']['RegisterChoice']

/** entryID is where a matter keeps which entry stands at a path. */
export const entryID = (path: string) => `${path}/id`

const coded = ['code', 'codes', 'org', 'orgs']

/** fits lists the codes and places of a matter, as far as the form or the record has them. */
export function fits(kind: Kind | undefined, values: Record<string, unknown>, standing: Record<string, Value> = {}): string {
  return (kind?.fields ?? [])
    .filter((f) => coded.includes(f.type))
    .flatMap((f) => ([] as unknown[]).concat(values[f.key] ?? standing[f.key]?.v ?? []).map((code) => `${f.table ?? 'org'}:${code}`))
    .filter((fit) => !fit.endsWith(':'))
    .join(',')
}

export async function findEntries(field: Field, typed: string, values: Record<string, unknown>, standing?: Record<string, Value>) {
  const kind = useReference().ownerOf(field)
  const query = { from: (field.from ?? []).join(','), q: typed.trim() || undefined, fits: fits(kind, values, standing) || undefined }
  return (await api.get('/registers/choices', { query })).items
}

/** The kind of resource that an entry is to a response. Its table differs from those of the registers. */
function resourceKind({ register, values }: Entry): string | undefined {
  const ofForce: Record<string, string> = { team: 'team', vehicle: 'vehicle', store: 'material', medical: 'medical' }
  const ofRegister: Record<string, string> = { association: 'team', shelter: 'shelter', expert: 'expert' }
  return register === 'force' ? ofForce[values.type as string] : ofRegister[register]
}

/** filled gives the fields that an entry brings along where they are still empty. */
export function filled(field: Field, path: string, entry: Entry, values: Record<string, unknown>): [string, unknown][] {
  const beside = path.slice(0, path.lastIndexOf('/') + 1)
  const brought = Object.entries(field.fills ?? {}).map(([to, from]): [string, unknown] => [beside + to, entry.values[from]])
  if (beside.startsWith('resources/')) brought.push([`${beside}kind`, resourceKind(entry)])
  return brought
    .filter(([at, value]) => value !== undefined && (values[at] === undefined || values[at] === ''))
}
