// The description of a table, and the rules for sorting it and selecting its rows.
export interface Column<Row> {
  /** The id also names the slot that draws the column's cells. */
  id: string
  title: string
  /** The text of a cell, if the column has no slot. */
  text?: (row: Row) => string | number | undefined
  width?: string
  numeric?: boolean
  sortable?: boolean
  /** The title is only read out, and the column is not printed. This suits a column of buttons. */
  actions?: boolean
}

export const cellClasses = <Row>(column: Column<Row>) => ({ 'right num': column.numeric, 'actions noprint': column.actions })

export interface Sort {
  by: string
  descending: boolean
}

/** A click on a column sorts by it, and a second click reverses the order. */
export const nextSort = (sort: Sort | undefined, by: string): Sort => ({ by, descending: sort?.by === by && !sort.descending })

/** Toggles one row. With an anchor (a Shift+click), every row from the anchor to it gets the same state. */
export function toggle(keys: string[], selected: string[], key: string, anchor?: string): string[] {
  const [at, from] = [keys.indexOf(key), anchor === undefined ? -1 : keys.indexOf(anchor)]
  const range = new Set(from < 0 ? [key] : keys.slice(Math.min(at, from), Math.max(at, from) + 1))
  return selected.includes(key) ? selected.filter((k) => !range.has(k)) : [...new Set([...selected, ...range])]
}
