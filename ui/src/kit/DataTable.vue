<script setup lang="ts" generic="Row">
// The table of console and phone. The caller sorts the rows; rows of one group must be adjacent.
// Binding `v-model:selected` adds tick boxes. A slot named after a column draws its cells.
import { computed } from 'vue'
import { t } from '../shared/i18n'
import { nextSort, toggle, type Column, type Sort } from './table'

const props = defineProps<{
  label: string
  columns: Column<Row>[]
  rows: Row[]
  rowKey: (row: Row) => string
  /** The name of a row for screen readers. A row without one cannot be selected. */
  rowName?: (row: Row) => string | undefined
  rowClass?: (row: Row) => string | undefined
  group?: (row: Row) => string
}>()
defineSlots<Record<string, (cell: { row: Row }) => unknown>>()
const selected = defineModel<string[]>('selected')
const sort = defineModel<Sort>('sort')

const groups = computed(() => {
  const all: { title?: string; rows: Row[] }[] = []
  for (const row of props.rows) {
    const title = props.group?.(row)
    if (!all.length || all[all.length - 1].title !== title) all.push({ title, rows: [] })
    all[all.length - 1].rows.push(row)
  }
  return all
})
const selectable = computed(() => props.rows.filter((row) => props.rowName?.(row) !== undefined).map(props.rowKey))
const ticked = computed(() => new Set(selected.value))
const allTicked = computed(() => selectable.value.length > 0 && selectable.value.every((key) => ticked.value.has(key)))
let anchor: string | undefined
function tick(row: Row, e: MouseEvent) {
  const key = props.rowKey(row)
  selected.value = toggle(selectable.value, selected.value ?? [], key, e.shiftKey ? anchor : undefined)
  anchor = key
}
const order = (column: Column<Row>) => (sort.value?.by !== column.id ? undefined : sort.value.descending ? 'descending' : 'ascending')
const classes = (column: Column<Row>) => ({ 'right num': column.numeric, 'actions noprint': column.actions })
</script>

<template>
  <div class="table-scroll" role="region" :aria-label="label" tabindex="0">
    <table class="data">
      <thead>
        <tr>
          <th v-if="selected" class="tick noprint">
            <input
              type="checkbox" :aria-label="t('common.selectAll')" :checked="allTicked" :indeterminate="!allTicked && ticked.size > 0"
              @change="selected = allTicked ? [] : selectable"
            >
          </th>
          <th v-for="c in columns" :key="c.id" scope="col" :class="classes(c)" :style="{ width: c.width }" :aria-sort="order(c)">
            <button v-if="c.sortable" type="button" class="bare" @click="sort = nextSort(sort, c.id)">
              {{ c.title }} <span v-if="order(c)" aria-hidden="true">{{ sort?.descending ? '↓' : '↑' }}</span>
            </button>
            <span v-else :class="{ sr: c.actions }">{{ c.title }}</span>
          </th>
        </tr>
      </thead>
      <tbody v-for="(g, i) in groups" :key="g.title ?? i">
        <tr v-if="g.title" class="group">
          <th scope="rowgroup" :colspan="columns.length + (selected ? 1 : 0)">{{ g.title }} <span class="num">{{ g.rows.length }}</span></th>
        </tr>
        <tr v-for="row in g.rows" :key="rowKey(row)" :class="[rowClass?.(row), { ticked: ticked.has(rowKey(row)) }]">
          <td v-if="selected" class="tick noprint">
            <input
              v-if="rowName?.(row) !== undefined" type="checkbox" :aria-label="rowName(row)" :checked="ticked.has(rowKey(row))"
              @click="tick(row, $event)"
            >
          </td>
          <td v-for="c in columns" :key="c.id" :class="classes(c)"><slot :name="c.id" :row="row">{{ c.text?.(row) }}</slot></td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
