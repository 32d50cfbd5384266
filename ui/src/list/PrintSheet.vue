<script setup lang="ts" generic="Line">
// A list on paper: its title, who printed it and when, and all rows. It is drawn only while the browser prints.
// Ctrl+P and the exposed `print` first fetch the rows that are missing. The browser's own menu cannot wait, and the sheet then says so.
import { nextTick, onBeforeUnmount, onMounted, ref } from 'vue'
import type { Column } from '../kit/table'
import { sentence } from '../shared/api'
import { dateTime } from '../shared/format'
import { serverNow } from '../shared/live'
import { unheard } from '../shared/resource'
import { useSession } from '../shared/stores/session'
import { t } from './words'

const props = defineProps<{ title: string; columns: Column<Line>[]; rows: Line[]; whole: boolean; prepare?: () => Promise<unknown> }>()
const session = useSession()
const printing = ref(false)
const busy = ref(false)

async function print() {
  busy.value = true
  try {
    await props.prepare?.()
    await nextTick()
    window.print()
  } catch (e) {
    unheard.value = sentence(e)
  } finally {
    busy.value = false
  }
}
function onKey(e: KeyboardEvent) {
  if (!e.ctrlKey || e.key !== 'p' || session.signInNeeded) return
  e.preventDefault()
  void print()
}
const paper = window.matchMedia('print')
const follow = (e: Event) => { printing.value = e.type === 'beforeprint' || paper.matches }
const listen = (how: 'addEventListener' | 'removeEventListener') => () => {
  for (const event of ['beforeprint', 'afterprint']) window[how](event, follow)
  paper[how]('change', follow)
  window[how]('keydown', onKey as EventListener)
}
onMounted(listen('addEventListener'))
onBeforeUnmount(listen('removeEventListener'))
defineExpose({ print, busy })
</script>

<template>
  <section v-if="printing" class="print-sheet">
    <h1>{{ title }}</h1>
    <p>{{ t('sheet.by', { who: session.session?.user.name ?? '', when: dateTime(serverNow) }) }}</p>
    <p v-if="!whole"><b>{{ t('sheet.part', { n: rows.length }) }}</b></p>
    <table>
      <thead><tr><th>{{ t('sheet.line') }}</th><th v-for="c in columns" :key="c.id">{{ c.title }}</th></tr></thead>
      <tbody>
        <tr v-for="(row, i) in rows" :key="i"><td>{{ i + 1 }}</td><td v-for="c in columns" :key="c.id">{{ c.text?.(row) }}</td></tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.print-sheet { display: none; background: #fff; color: #000; font-size: 9.5pt; }
@media print {
  .print-sheet { display: block; }
}
h1 { font-size: 16pt; text-align: center; }
p { margin: 4pt 0; text-align: right; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 3pt 4pt; border: .5pt solid #000; text-align: left; }
th { white-space: nowrap; }
tr { break-inside: avoid; }
</style>
