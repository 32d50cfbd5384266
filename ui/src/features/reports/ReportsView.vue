<script setup lang="ts">
// The report of a period's disputes: counted by the box, explained and signed
// by people, every figure open to the cases behind it.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import GrowingText from '../../kit/GrowingText.vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import MatterTable from '../../list/MatterTable.vue'
import { api } from '../../shared/api'
import BarList from '../../shared/BarList.vue'
import { onBehind } from '../../shared/behind'
import { DraftKeeper, drafts } from '../../shared/drafts'
import { dateTime } from '../../shared/format'
import { labelled } from '../../shared/i18n'
import { periodTitle, spanOf, type Span } from '../../shared/period/period'
import SpanChoice from '../../shared/period/SpanChoice.vue'
import { useResource, useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { ReportColumn, ReportRow, ReportTable, Row } from '../../shared/types'
import { unused } from './figure'
import FigureTable from './FigureTable.vue'
import PreventionCard from './PreventionCard.vue'
import { t } from './words'

const route = useRoute()
const router = useRouter()
const reference = useReference()
const months = useResource(async () => {
  const { items, longer = [] } = await api.get('/reports')
  return [...items, ...longer]
})
const ofSpan = (span: Span) => months.data.value?.filter((m) => spanOf(m.month) === span) ?? []
// Whoever opens the page wants the period that is over, if there is one.
const latest = (span: Span) => (ofSpan(span)[1] ?? ofSpan(span)[0])?.month ?? ''
const month = computed(() => String(route.params.month || latest(1)))
const span = computed({ get: () => spanOf(month.value), set: (to) => void router.push(`/reports/${latest(to)}`) })
const { data, problem, trace, load } = useResource(
  async () => (month.value ? api.get('/reports/{month}', { path: { month: month.value } }) : null),
  [month],
)

const texts = ref<Record<string, string>>({})
const touched = ref(false)
let keeper: DraftKeeper | null = null
watch(data, async (r) => {
  if (!r) return
  keeper = new DraftKeeper(`report-${r.month}`, 'report')
  const kept = r.may_write ? (await drafts('report')).find((d) => d.id === keeper?.id) : undefined
  touched.value = !!kept
  texts.value = {
    ...Object.fromEntries(r.sections.filter((s) => s.field).map((s) => [s.field!, s.text ?? ''])),
    ...(kept?.data as Record<string, string>),
  }
})
function setText(field: string, text = '') {
  texts.value[field] = text
  touched.value = true
  keeper?.save(texts.value)
}

const centre = useSession().has('duty_officer', 'leader', 'county_officer')
const announces = computed(() => centre && span.value === 1 && reference.kind('notice')?.steps.some((s) => s.id === 'announce'))
const task = useTask()
async function write() {
  if (!data.value?.record || !touched.value) return
  await api.post('/records/{id}/steps/{step}', { path: { id: data.value.record, step: 'write' }, body: { fields: texts.value } })
  await keeper?.forget()
  touched.value = false
  await load()
}
const save = () => task.run(write)
const sign = () => task.run(async () => {
  await write()
  data.value = await api.post('/reports/{month}/sign', { path: { month: month.value }, body: { version: data.value?.version ?? '' } })
  await months.load()
})
const begin = () => task.run(async () => {
  data.value = await api.post('/reports/{month}', { path: { month: month.value } })
})
const announce = () => task.run(async () => {
  const { record } = await api.post('/reports/{month}/public', { path: { month: month.value } })
  await router.push(`/r/${record}`)
})
const why = ref('')
const reopening = ref(false)
const reopen = () => task.run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: data.value?.record ?? '', step: 'reopen' }, body: { note: why.value } })
  reopening.value = false
  await Promise.all([load(), months.load()])
})

const behind = ref<{ title: string; rows: Row[] | null } | null>(null)
type Counted = 'places' | 'types' | 'statistics' | 'sources'
function open(table: Counted | 'hours' | 'spots', row: string, column: string, title: string) {
  behind.value = { title, rows: null }
  void task.run(async () => {
    const page = await api.get('/reports/{month}/cases', { path: { month: month.value }, query: { table, row, column } })
    if (behind.value) behind.value.rows = page.items
  })
}
const tables = computed(() => {
  const ids: Counted[] = ['places', 'types', 'statistics', 'sources']
  return ids.map((id): [Counted, ReportTable | undefined] => [id, data.value?.[id]]).filter((t): t is [Counted, ReportTable] => !!t[1])
})
/** bars stand below the sections on types and places, as on paper. */
function bars(section: number) {
  const table = ([undefined, 'types', 'places'] as const)[section]
  const column = data.value!.columns.findIndex((c) => c.key === 'new')
  const all = (table ? data.value![table].rows : []).map((r) => ({ ...r, n: r.figures[column] ?? 0, rows: `${table}/${r.code}` }))
  return all.filter((b) => b.n).sort((a, b) => b.n - a.n).slice(0, 5).map((b) => ({ ...b, text: String(b.n) }))
}
onBehind((b) => open(...(b.rows.split('/') as [Counted, string]), 'new', b.title))
const left = computed(() => unused(data.value?.columns ?? [], tables.value.map(([, table]) => table)))
// A column that could not be computed is no zero.
const zero = computed(() => left.value.filter((c) => data.value!.places.total.figures[data.value!.columns.indexOf(c)] !== null))
</script>

<template>
  <PageHead>
    <SpanChoice v-if="months.data.value" v-model="span" />
    <select
      v-if="months.data.value" class="input month" :value="month" :aria-label="t('month')"
      @change="router.push(`/reports/${($event.target as HTMLSelectElement).value}`)"
    >
      <option v-if="!ofSpan(span).some((m) => m.month === month)" :value="month" disabled>{{ month }}</option>
      <option v-for="m in ofSpan(span)" :key="m.month" :value="m.month">{{ labelled(periodTitle(m.month), t(m.state)) }}</option>
    </select>
    <template v-if="data">
      <PrintButton :href="`/api/v1/reports/${month}/paper`" :word="`/api/v1/reports/${month}/docx`" />
      <a class="btn" :href="`/api/v1/reports/${month}/sheet`">Excel</a>
      <button
        v-if="data.state === 'signed' && announces"
        type="button"
        class="btn"
        :disabled="task.busy.value"
        :title="t('announceWhy')"
        @click="announce"
      >
        {{ t('announce') }}
      </button>
      <button v-if="data.may_reopen" type="button" class="btn" @click="reopening = true">{{ t('reopen') }}</button>
      <button v-if="data.may_begin" type="button" class="btn main" :disabled="task.busy.value" @click="begin">{{ t('begin') }}</button>
      <button v-if="data.may_sign" type="button" class="btn main" :disabled="task.busy.value" @click="sign">{{ t('sign') }}</button>
    </template>
  </PageHead>
  <div v-if="!data" class="card"><LoadState :problem="problem || months.problem.value" :trace="trace" :rows="10" @retry="load" /></div>
  <div v-else class="stack">
    <p v-if="problem || task.problem.value" class="error" role="alert">{{ problem || task.problem.value }}</p>
    <section class="card">
      <h2 lang="zh-CN">{{ data.title }}</h2>
      <p class="soft small">
        <template v-if="data.state === 'signed'">
          {{ t('signedBy', { name: data.signed_by ?? '', time: dateTime(data.signed_at ?? 0) }) }} ·
          <span class="num" :title="data.hash">{{ t('hash') }} {{ data.hash?.slice(0, 16) }}</span>
        </template>
        <template v-else>
          {{ t(data.state === 'running' ? 'stillRunning' : data.may_begin ? 'toBegin' : 'toSign') }} ·
          {{ t('common.asof') }} {{ dateTime(data.as_of) }}
        </template>
      </p>
      <p v-if="data.drift" class="drift">{{ t('drift', { n: data.drift }) }}</p>
      <section v-for="(s, i) in data.sections" :key="s.title" class="part" lang="zh-CN">
        <h3>{{ s.title }}</h3>
        <p v-for="line in s.lines" :key="line">{{ line }}</p>
        <BarList v-if="bars(i).length > 1" :bars="bars(i)" />
        <template v-if="s.field">
          <GrowingText
            v-if="data.may_write" :model-value="texts[s.field]" :aria-label="s.title" :placeholder="t('write')" maxlength="4000"
            @update:model-value="setText(s.field, $event)"
          />
          <p v-else-if="s.text" class="wrap">{{ s.text }}</p>
          <p v-else-if="!s.lines.length" class="soft">—</p>
        </template>
        <p v-else-if="!s.lines.length" class="soft">—</p>
      </section>
      <button v-if="data.may_write" type="button" class="btn" :disabled="!touched || task.busy.value" @click="save">{{ t('save') }}</button>
    </section>
    <section v-for="[id, table] in tables" :key="id" class="card">
      <FigureTable
        :table="table"
        :columns="data.columns"
        :unused="left"
        @open="
          (row: ReportRow, code: string, column: ReportColumn) =>
            open(id, code, column.key, `${row.title || t('report.total')} · ${column.title}`)
        "
      />
    </section>
    <p v-if="zero.length" class="soft small">{{ t('unused', { names: zero.map((c) => c.title).join(t('and')) }) }}</p>
    <PreventionCard v-if="data.prevention" :prevention="data.prevention" @open="open" />
  </div>
  <ModalDialog v-if="behind" :title="behind.title" wide @close="behind = null">
    <LoadState v-if="!behind.rows" :problem="task.problem.value" />
    <EmptyState v-else-if="!behind.rows.length" :text="t('hidden')" />
    <MatterTable v-else :label="behind.title" :rows="behind.rows" />
  </ModalDialog>
  <ModalDialog v-if="reopening" :title="t('reopen')" @close="reopening = false">
    <textarea v-model="why" class="input" :rows="3" :aria-label="t('why')" :placeholder="t('why')" autocomplete="off" />
    <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
    <template #footer>
      <button type="button" class="btn main" :disabled="!why.trim() || task.busy.value" @click="reopen">{{ t('reopen') }}</button>
    </template>
  </ModalDialog>
</template>

<style scoped>
.stack { display: grid; gap: var(--gap); grid-template-columns: minmax(0, 1fr); }
.part { max-width: 76ch; margin-block: 14px; }
.part h3 { margin-bottom: 4px; }
.part p { margin-block: 4px; line-height: 1.7; }
.drift { color: var(--red); }
.month { width: 220px; }
</style>
