<script setup lang="ts">
// A table of the monthly report. Every figure that counts cases opens them;
// rows without anything are named below it.
import { computed } from 'vue'
import type { ReportColumn, ReportRow, ReportTable } from '../../shared/types'
import { empty, figure } from './figure'
import { t } from './words'

const props = defineProps<{ table: ReportTable; columns: ReportColumn[]; unused: ReportColumn[] }>()
const emit = defineEmits<{ open: [row: ReportRow, code: string, column: ReportColumn] }>()
const shown = computed(() => props.columns.map((c, i) => ({ c, i })).filter(({ c }) => !props.unused.includes(c)))
const rows = computed(() => [
  ...props.table.rows.filter((r) => !empty(r)).map((r) => ({ ...r, key: r.code })),
  { ...props.table.total, title: t('report.total'), key: 'total' },
])
const idle = computed(() => props.table.rows.filter(empty).map((r) => r.title))
const differs = (r: ReportRow, i: number) => !!r.now && r.now[i] !== r.figures[i]
</script>

<template>
  <div class="table-scroll" tabindex="0" role="region" :aria-label="table.title">
    <table class="data">
      <thead>
        <tr>
          <th scope="col">{{ table.title }}</th>
          <th v-for="{ c } in shown" :key="c.key" scope="col" class="right">{{ c.title }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="r in rows" :key="r.key" :class="{ total: r.key === 'total' }">
          <th scope="row">{{ r.title }}</th>
          <td v-for="{ c, i } in shown" :key="c.key" class="num right" :class="{ zero: !r.figures[i] }">
            <button
              v-if="c.cases && r.figures[i]"
              type="button"
              :aria-label="`${r.title} ${c.title} ${figure(c, r.figures[i])}`"
              @click="emit('open', r, r.key, c)"
            >
              {{ figure(c, r.figures[i]) }}
            </button>
            <template v-else>{{ figure(c, r.figures[i]) }}</template>
            <small v-if="differs(r, i)" :title="t('now')">→ {{ figure(c, r.now![i]) }}</small>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <p v-if="idle.length" class="quiet">{{ t('idle', { n: idle.length, names: idle.join(t('and')) }) }}</p>
</template>

<style scoped>
th, td { white-space: nowrap; }
table.data thead th { min-width: 2.4em; white-space: normal; vertical-align: bottom; }
th:first-child { position: sticky; left: 0; background: var(--card); }
tbody th { font-weight: 500; }
.zero { color: var(--soft); }
button {
  all: unset; cursor: pointer; color: var(--brand); text-decoration: underline; text-underline-offset: 3px;
  padding: 4px; margin: -4px;
}
button:focus-visible { outline: 2px solid var(--brand); border-radius: 3px; }
.quiet { margin: 10px 0 0; color: var(--soft); font-size: 13px; line-height: 1.6; }
small { display: block; color: var(--red); }
</style>
