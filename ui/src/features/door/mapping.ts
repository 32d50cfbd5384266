// The settings of a system keep what its columns and words mean as lines of name=meaning.

const nameOf = (line: string) => line.slice(0, line.includes('=') ? line.lastIndexOf('=') : line.indexOf('＝')).trim()

/** The lines with one name given a meaning, in place of its earlier one. */
export const withMeaning = (lines: string[], name: string, meaning: string) =>
  [...lines.filter((line) => nameOf(line) !== name), `${name}=${meaning}`]

interface Column { header: string; field: string; sample: string }
/** A column that is kept in the note, and about which nobody is asked again. */
const note = 'note'
/** Fields that may come from several columns, as a day and its time do. */
const shared = ['', 'ignore', 'content', 'at', 'due']

/** The lines after a field was chosen for a column. Another column of the sample gives that field up. */
export function choose(lines: string[], columns: Column[], index: number, field: string) {
  const rivals = shared.includes(field) ? [] : columns.filter((c, i) => i !== index && c.field === field && c.sample)
  return withMeaning(rivals.reduce((all, c) => withMeaning(all, c.header, note), lines), columns[index].header, field || note)
}

/** The lines as they are saved: the administrator has seen the columns without a field. */
export const settled = (lines: string[], columns: Column[]) =>
  columns.filter((c) => !c.field).reduce((all, c) => withMeaning(all, c.header, note), lines)

interface Stored { columns_in?: string[]; noted_in?: string[] }
const isNoted = (line: string) => line.endsWith(`=${note}`)

/** The settings list the columns without a field apart. */
export const linesOf = (s: Stored) => [...(s.noted_in ?? []).map((name) => `${name}=${note}`), ...s.columns_in ?? []]
export const stored = (lines: string[]): Stored =>
  ({ columns_in: lines.filter((line) => !isNoted(line)), noted_in: lines.filter(isNoted).map(nameOf) })

/** A column that goes out holds a field, or else a fixed value. */
export interface Outgoing { heading: string; field: string; fixed: string }

export function readOutgoing(line: string): Outgoing {
  const [, heading = line, rest = ''] = /^(.*?)[=＝](.*)$/.exec(line) ?? []
  const bare = rest.trim().replace(/^["“”]+|["“”]+$/g, '')
  return { heading: heading.trim(), ...(bare === rest.trim() ? { field: bare, fixed: '' } : { field: '', fixed: bare }) }
}

export const writeOutgoing = (c: Outgoing) => `${c.heading}=${c.field || `"${c.fixed}"`}`
