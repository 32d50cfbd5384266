// The settings of a system keep its outgoing columns as lines of heading=field.

/** A column that goes out holds a field, or else a fixed value. */
export interface Outgoing { heading: string; field: string; fixed: string }

export function readOutgoing(line: string): Outgoing {
  const [, heading = line, rest = ''] = /^(.*?)[=＝](.*)$/.exec(line) ?? []
  const bare = rest.trim().replace(/^["“”]+|["“”]+$/g, '')
  return { heading: heading.trim(), ...(bare === rest.trim() ? { field: bare, fixed: '' } : { field: '', fixed: bare }) }
}

export const writeOutgoing = (c: Outgoing) => `${c.heading}=${c.field || `"${c.fixed}"`}`
