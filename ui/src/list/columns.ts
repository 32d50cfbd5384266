// The columns that a list of matters can have. Their ids are those by which the box sorts and exports.
import { computed, ref } from 'vue'
import type { Column, Sort } from '../kit/table'
import { dateTime } from '../shared/format'
import { lang } from '../shared/i18n'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import type { Row } from '../shared/types'
import { t, type Key } from './words'

const when = (ms: number) => (ms ? dateTime(ms) : '')
const cells = {
  number: { width: '13.5em', text: (r) => r.number },
  title: { text: (r) => r.title || r.heading },
  kind: { width: '7.5em', text: (r) => r.kind_title },
  type: { width: '9em', text: (r) => r.type_text },
  topic: { width: '7.5em', text: (r) => r.topic_text },
  source: { width: '8em', text: (r) => r.source_text },
  urgency: { width: '6em', text: (r) => r.urgency && useReference().label('urgency', r.urgency) },
  town: { width: '7.5em', text: (r) => r.custodian_name },
  village: { width: '7.5em', text: (r) => r.village && useReference().orgName(r.village) },
  holder: { width: '9.5em', text: (r) => (r.withheld ? t('row.withheld') : r.unit_name) },
  state: { width: '9em', text: (r) => r.state_title },
  due: { width: '9.5em', text: (r) => (r.closed ? '' : r.clock?.text) },
  // A digest does not know the day of its case.
  created: { width: '10.5em', text: (r) => (r.kind === 'case_digest' ? String(new Date(r.created_at).getFullYear()) : when(r.created_at)) },
  changed: { width: '10.5em', text: (r) => when(r.changed_at) },
} satisfies Record<string, Pick<Column<Row>, 'width' | 'text'>>

export type ColumnId = keyof typeof cells
export const allColumns = Object.keys(cells) as ColumnId[]
export const usualColumns: ColumnId[] = ['title', 'village', 'holder', 'state', 'due']
const englishWidths: Partial<Record<ColumnId, string>> = {
  type: '12em', topic: '14em', source: '10em', urgency: '7.5em', state: '12em', due: '14.5em',
}
export const columnOf = (id: ColumnId): Column<Row> => ({
  id, title: t(`column.${id}` as Key), ...cells[id], ...(lang.value === 'en' && id in englishWidths && { width: englishWidths[id] }),
})

const ranks: Partial<Record<ColumnId, (row: Row) => number>> = {
  due: (r) => (r.clock?.state !== 'stopped' && r.clock?.due_at) || Number.MAX_SAFE_INTEGER,
  urgency: (r) => -['urgent', 'emergency'].indexOf(r.urgency ?? ''),
}
const alphabet = new Intl.Collator('zh', { numeric: true })

/** Sorts rows that the browser holds: by deadline, by urgency, or else by the text of the column. */
export function sortRows(rows: Row[], sort?: Sort): Row[] {
  if (!sort) return rows
  const id = sort.by as ColumnId
  const rank = ranks[id]
  const text = (row: Row) => String(cells[id].text(row) ?? '')
  return [...rows].sort((a, b) => (sort.descending ? -1 : 1) * (rank ? rank(a) - rank(b) : alphabet.compare(text(a), text(b))))
}

/** A row that has not been fetched yet holds only its id. */
export const isLoaded = (row: Row) => !!row.kind

/** The columns that a person chose for a list. This browser remembers them; they say nothing of any matter. */
export function useChosenColumns(list: () => string, usual: () => string[]) {
  const key = () => `columns:${useSession().session?.user.id}:${list()}`
  const choices = ref(0)
  return computed<string[]>({
    get: () => (choices.value >= 0 && localStorage.getItem(key())?.split(',')) || usual(),
    set(ids) {
      localStorage.setItem(key(), ids.join(','))
      choices.value++
    },
  })
}

/** The columns of a printed list begin with the number. Paper lies about, so a restricted matter stands by type, state and clock alone. */
export const paperColumns = (ids: ColumnId[]) => [...new Set<ColumnId>(['number', ...ids])].map(columnOf).map((column): Column<Row> => ({
  ...column,
  text(row) {
    if (!row.restricted || ['number', 'kind', 'type', 'town', 'state', 'due'].includes(column.id)) return column.text?.(row)
    return column.id === 'title' ? row.type_text || row.kind_title : ''
  },
}))
