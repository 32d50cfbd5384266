<script setup lang="ts">
// How the box is: checks in words, space, memory, walls.
import { computed, onBeforeUnmount, onMounted } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import ProgressBar from '../../kit/ProgressBar.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import FirstDay from '../../shared/admin/FirstDay.vue'
import { dateTime, size } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Check } from '../../shared/types'
import AcceptanceSheet from './AcceptanceSheet.vue'
import BackupCard from './BackupCard.vue'
import RestoredCard from './RestoredCard.vue'
import SupportCard from './SupportCard.vue'
import { t, type Key } from './words'

const calm = 15_000
const busyPause = 2_000 // while the index is rebuilt, its progress is worth watching
const session = useSession()
const reviews = session.has('system_admin') || session.has('security_admin')
const { data, problem, trace, load } = useResource(() => api.get('/health'))
const { busy, problem: refused, run } = useTask()
let timer = 0
async function refresh() {
  await load()
  timer = window.setTimeout(refresh, data.value?.rebuilding ? busyPause : calm)
}
onMounted(() => { timer = window.setTimeout(refresh, calm) })
onBeforeUnmount(() => clearTimeout(timer))
const rebuild = () => run(async () => {
  await api.post('/search/rebuild')
  clearTimeout(timer)
  await refresh()
})

const percent = (used: number, all: number) => (all ? Math.round((used / all) * 100) : 0)
const look = (c: Check) => (c.ok && !c.notice ? { shape: '✓', tone: 'green' } : { shape: c.ok ? '○' : '▲', tone: 'amber' })
const bars = computed(() => {
  const h = data.value
  if (!h) return []
  const bar = (key: 'admin.disk' | 'admin.memory', used: number, all: number) =>
    ({ text: t(key, { used: size(used), all: size(all), free: size(all - used) }), percent: percent(used, all) })
  return [bar('admin.disk', h.disk_total - h.disk_free, h.disk_total), bar('admin.memory', h.memory_used, h.memory_all)]
})
const figures = computed(() => {
  const h = data.value
  if (!h) return []
  return [
    { title: t('admin.operations'), value: h.operations.toLocaleString('en'), hint: t('admin.lag', { n: h.lag }) },
    { title: t('admin.records'), value: h.records.toLocaleString('en'), hint: '' },
    {
      title: t('admin.index'),
      value: `${h.rebuilding ? h.rebuild_percent : h.head ? Math.floor((h.indexed_to / h.head) * 100) : 100} %`,
      hint: `${h.indexed_to} / ${h.head}`,
    },
    { title: t('admin.load'), value: h.load, hint: '' },
    {
      title: t('admin.backup'),
      value: h.last_backup ? dateTime(h.last_backup) : `▲ ${t('admin.noBackup')}`,
      hint: '',
      tone: h.last_backup ? '' : 'amber',
    },
    { title: t('admin.running'), value: h.version, hint: t('admin.started', { time: dateTime(h.started_at) }) },
  ]
})
const facts = computed(() => [
  { title: t('acceptance.address'), value: location.host },
  { title: t('admin.running'), value: data.value?.version ?? '' },
  { title: t('acceptance.machine'), value: bars.value.map((b) => b.text).join(' · ') },
  { title: t('admin.walls'), value: data.value?.walls.map((w) => w.name).join(' · ') || t('admin.noWalls') },
])
const columns = computed<Column<NonNullable<typeof data.value>['walls'][number]>[]>(() => [
  { id: 'name', title: t('admin.displayName'), text: (w) => w.name },
  { id: 'seen', title: t('admin.seen'), text: (w) => dateTime(w.seen_at) },
  { id: 'audio', title: t('admin.audio'), text: (w) => t(`screen.audio.${w.audio}` as Key) },
  { id: 'layout', title: t('admin.layout'), text: (w) => w.layout },
  { id: 'version', title: t('admin.version'), text: (w) => w.version },
])
const wallKey = (w: { name: string; seen_at: number }) => `${w.name} ${w.seen_at}`
</script>

<template>
  <PageHead class="noprint">
    <span v-if="data" class="soft small">{{ t('common.asof') }} <time>{{ dateTime(data.server_time) }}</time></span>
    <PrintButton v-if="data && !problem" :text="t('acceptance.print')" />
    <PrintButton v-if="session.isAdmin || session.has('leader')" href="/api/v1/processing/paper" :text="t('processing.print')" />
  </PageHead>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="stack noprint">
    <RestoredCard v-if="reviews && data.checks.some((c) => c.name === 'restored')" @done="load" />
    <FirstDay page="admin/health" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <section class="card">
      <h2>{{ t('admin.checks') }}</h2>
      <ul class="checks">
        <li v-for="c in data.checks" :key="c.name">
          <b :class="look(c).tone">{{ look(c).shape }} {{ c.title }}</b> {{ c.text }}
          <RouterLink v-if="c.name === 'duties' && session.has('security_admin')" to="/admin/duties">{{ t('admin.separate') }}</RouterLink>
        </li>
      </ul>
    </section>
    <BackupCard v-if="session.has('system_admin')" @done="load" />
    <section class="figures">
      <div v-for="f in figures" :key="f.title" class="card">
        <p class="soft small">{{ f.title }}</p>
        <p class="value num" :class="f.tone">{{ f.value }}</p>
        <p class="soft small">{{ f.hint }}</p>
      </div>
    </section>
    <section v-if="session.has('system_admin')" class="card row">
      <span v-if="data.rebuilding" class="amber grow">▲ {{ t('admin.rebuildBegun') }}</span>
      <span v-else class="soft grow">{{ t('admin.rebuildHint') }}</span>
      <button type="button" class="btn" :disabled="data.rebuilding || busy" @click="rebuild">{{ t('admin.rebuild') }}</button>
      <span v-if="refused" class="error" role="alert">{{ refused }}</span>
    </section>
    <SupportCard v-if="session.has('system_admin')" />
    <section class="card bars">
      <template v-for="b in bars" :key="b.text">
        <p class="num">{{ b.text }}</p>
        <ProgressBar :percent="b.percent" :label="b.text" />
      </template>
    </section>
    <section class="card">
      <h2>{{ t('admin.walls') }}</h2>
      <DataTable v-if="data.walls.length" :label="t('admin.walls')" :columns="columns" :rows="data.walls" :row-key="wallKey" />
      <p v-else class="soft">{{ t('admin.noWalls') }}</p>
    </section>
    <p class="small"><a href="/licences.txt" target="_blank">{{ t('admin.licences') }}</a></p>
  </div>
  <AcceptanceSheet v-if="data" :checks="data.checks" :facts="facts" :at="data.server_time" />
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
h2 { margin-bottom: 8px; }
.checks { list-style: none; padding: 0; display: grid; gap: 4px; }
.figures { display: grid; grid-template-columns: repeat(auto-fill, minmax(170px, 1fr)); gap: var(--gap); }
.value { font-size: 20px; font-weight: 600; overflow-wrap: break-word; }
.bars { display: grid; gap: 8px; }
</style>
