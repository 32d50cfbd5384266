// One row of a DataTable. It is a component so that a scrolling table renders only the rows that enter or change.
import { h, type Slots } from 'vue'
import { cellClasses, type Column } from './table'

interface Props<Row> {
  row: Row
  columns: Column<Row>[]
  /** The table's slots. As a prop they do not force the row to render whenever the table does. */
  cells: Slots
  /** This is undefined in a table without tick boxes. */
  ticked?: boolean
  rowName?: (row: Row) => string | undefined
  tick: (row: Row, e: MouseEvent) => void
}

export function DataRow<Row>({ row, columns, cells, ticked, rowName, tick }: Props<Row>) {
  const name = rowName?.(row)
  const box = name !== undefined && h('input', {
    type: 'checkbox', 'aria-label': name, checked: ticked, onClick: (e: MouseEvent) => tick(row, e),
  })
  return h('tr', { class: { ticked } }, [
    ticked !== undefined && h('td', { class: 'tick noprint' }, [box]),
    ...columns.map((c) => h('td', { key: c.id, class: cellClasses(c) }, cells[c.id]?.({ row }) ?? [c.text?.(row)])),
  ])
}
DataRow.props = ['row', 'columns', 'cells', 'ticked', 'rowName', 'tick']
