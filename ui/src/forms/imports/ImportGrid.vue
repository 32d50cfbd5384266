<script setup lang="ts">
// The values that will be stored, a page at a time. The arrow keys move between cells, and Enter corrects one.
import { computed, nextTick, ref, watch } from 'vue'
import TabBar from '../../kit/TabBar.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import type { components } from '../../shared/schema'
import type { Import, MappingInput } from '../../shared/types'
import GridCell from './GridCell.vue'
import GridHeading from './GridHeading.vue'
import { t } from './words'

type Schemas = components['schemas']
type Row = Schemas['ImportRow']

const props = defineProps<{ job: Import; busy: boolean; say: (said: Partial<MappingInput>) => Promise<unknown> }>()
const states = ['wrong', 'doubtful', 'left_out', 'right'] as const
const size = 50
const filter = ref('all')
const offset = ref(0)
const state = computed(() => states.find((s) => s === filter.value))
const tabs = computed(() => [
  { id: 'all', text: t('grid.all') },
  ...states.filter((s) => props.job.counts?.[s]).map((id) => ({ id, text: t(`grid.${id}`), count: props.job.counts![id] })),
])
watch(filter, () => { offset.value = 0 })
watch(tabs, (all) => { if (!all.some((tab) => tab.id === filter.value)) filter.value = 'all' })
const { data: page, problem } = useResource(
  () => api.get('/imports/{id}/rows', { path: { id: props.job.id }, query: { state: state.value, offset: offset.value, limit: size } }),
  [() => props.job.trial ?? 0, offset, filter],
)
watch(page, (now) => { if (now && !now.items.length && offset.value) offset.value = 0 })
const rows = computed(() => page.value?.items.filter((row) => row.cells.length === props.job.columns.length) ?? [])
const isUnused = (column: number) => props.job.columns[column].field === (props.job.live ? 'ignore' : '')
// A wide table hides most of its cells, so each row names those that need a look.
const flagged = (row: Row) => row.cells.flatMap((cell, i) => (cell.why ? [i] : []))
const hasAdded = computed(() => rows.value.some((row) => row.added?.length))

const table = ref<HTMLTableElement>()
const current = ref({ index: -1, column: 0 })
const editing = ref(false)
const isCurrent = (row: Row, column: number) => current.value.index === row.index && current.value.column === column
const isTabStop = (row: Row, n: number, column: number) =>
  (rows.value.some((r) => r.index === current.value.index) ? isCurrent(row, column) : n === 0 && column === 0)
async function focusCurrent() {
  await nextTick()
  table.value?.querySelector<HTMLElement>('tbody [data-cell][tabindex="0"]')?.focus()
}
function open(row: Row, column: number) {
  current.value = { index: row.index, column }
  editing.value = true
}
function close() {
  editing.value = false
  void focusCurrent()
}
function move(n: number, column: number, e: KeyboardEvent) {
  const [down, right] = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }[e.key] ?? [0, 0]
  const row = rows.value[n + down]
  if (down + right === 0 || !row?.cells[column + right]) return
  e.preventDefault()
  current.value = { index: row.index, column: column + right }
  void focusCurrent()
}
async function edit(row: Row, change: Omit<Schemas['ImportEdit'], 'index'>) {
  if (props.busy) return
  if (change.column) close()
  await props.say({ edits: [{ index: row.index, ...change }] })
}
</script>

<template>
  <section class="grid" :aria-label="t('grid.title')" :aria-busy="busy">
    <TabBar v-model="filter" :tabs="tabs" :label="t('grid.title')"><span class="soft small hint">{{ t('grid.hint') }}</span></TabBar>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div class="table-scroll" role="region" :aria-label="t('grid.rows')" tabindex="0">
      <table ref="table" class="data">
        <thead>
          <tr>
            <th scope="col" class="place">{{ t('grid.row') }}</th>
            <GridHeading
              v-for="(column, i) in job.columns" :key="i" :job="job" :column="column" :disabled="busy"
              @choose="(field) => say({ columns: { [`#${i + 1}`]: field } })"
            />
            <th v-if="hasAdded" scope="col">{{ t('grid.added') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, n) in rows" :key="row.index" :class="`is-${row.state}`">
            <th scope="row" class="place">
              <span class="num">{{ row.sheet }} {{ row.row }}</span>
              <button
                v-if="job.counts" type="button" class="btn link small" :disabled="busy"
                @click="edit(row, { do: row.state === 'left_out' ? 'take' : 'skip' })"
              >
                {{ t(row.state === 'left_out' ? 'grid.take' : 'grid.skip') }}
              </button>
              <button v-for="i in flagged(row)" :key="i" type="button" class="why" tabindex="-1" @click="open(row, i)">
                {{ row.cells[i].state === 'wrong' ? '✕' : '▲' }} {{ job.columns[i].header }}
              </button>
              <small v-for="why in row.why" :key="why" class="why">{{ why }}</small>
            </th>
            <GridCell
              v-for="(cell, i) in row.cells" :key="i" :cell="cell" :column="job.columns[i]" :unused="isUnused(i)"
              :editing="editing && isCurrent(row, i)" :tab-stop="isTabStop(row, n, i)" :busy="busy"
              @open="open(row, i)" @close="close" @move="(e) => move(n, i, e)"
              @correct="(how, value) => edit(row, { do: how, column: i + 1, value })"
            />
            <td v-if="hasAdded" class="added"><small v-for="added in row.added" :key="added">{{ added }}</small></td>
          </tr>
        </tbody>
      </table>
    </div>
    <p v-if="page && page.total > size" class="row">
      <button type="button" class="btn small" :disabled="!offset" @click="offset -= size">{{ t('grid.before') }}</button>
      <span class="soft num">{{ offset + 1 }}–{{ Math.min(offset + size, page.total) }} / {{ page.total }}</span>
      <button type="button" class="btn small" :disabled="offset + size >= page.total" @click="offset += size">{{ t('grid.after') }}</button>
    </p>
  </section>
</template>

<style scoped>
.grid { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; }
.hint { margin-left: auto; }
.table-scroll { max-height: 62vh; overflow: auto; border: 1px solid var(--line); }
table.data :deep(:is(th, td)) { vertical-align: top; }
thead { position: sticky; top: 0; z-index: 2; background: var(--inset); }
table.data .place { position: sticky; left: 0; z-index: 1; min-width: 96px; max-width: 200px; background: var(--inset); font-weight: 400; }
.why, .added small { display: block; }
button.why { padding: 0; border: 0; background: none; font-size: 12px; text-align: left; cursor: pointer; }
.added { min-width: 200px; color: var(--soft); }
.is-doubtful .why { color: var(--amber); }
.is-wrong .why { color: var(--red); }
.is-left_out { color: var(--soft); }
.is-left_out :deep(td) { background: var(--inset); }
</style>
