<script setup lang="ts">
// What the township knows and matters choose from: found while one types, each
// entry one press from its page.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import FeatureSlot from '../../kit/FeatureSlot.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { collect } from '../../kit/slots'
import TabBar from '../../kit/TabBar.vue'
import type { Column, Sort } from '../../kit/table'
import { useChosenColumns } from '../../list/columns'
import ColumnsMenu from '../../list/ColumnsMenu.vue'
import PrintSheet from '../../list/PrintSheet.vue'
import { api, download } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { date } from '../../shared/format'
import { labelled, lang } from '../../shared/i18n'
import { lacksChinese } from '../../shared/language'
import { Delay } from '../../shared/pending'
import { useResource, useTask } from '../../shared/resource'
import type { RegisterSlot } from '../../shared/slots/register'
import { useModules } from '../../shared/stores/modules'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import { groupOf, groups } from './groups'
import { t } from './words'

type Show = 'open' | 'due' | 'closed'
type Entry = Schemas['RegisterEntry']
const shows: Show[] = ['open', 'due', 'closed']
const mostListed = 10_000

const slots = collect(import.meta.glob<{ slots: RegisterSlot[] }>('../*/register.slot.ts', { eager: true }))

const route = useRoute()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const tick = () => workbench.tick
const registers = useResource(() => api.get('/registers'), [tick])
const modules = useModules()
/** An empty register stays out until it is switched on, or asked for by its address. */
const all = computed(() => (registers.data.value?.items ?? [])
  .filter((r) => r.entries || r.id === route.query.register || r.id.includes('/') || modules.shown(r.id)))
const usual = session.has('mediator', 'justice_officer', 'county_officer') ? 'mediator' : undefined
const chosen = computed(() => all.value.find((r) => r.id === (route.query.register ?? usual)) ??
  groups.flatMap(inGroup)[0])
const inGroup = (group: string) => all.value.filter((r) => groupOf(r.id) === group)
const tabs = computed(() => groups.filter((id) => inGroup(id).length).map((id) => ({ id, text: t(`group.${id}`) })))
const group = computed({ get: () => groupOf(chosen.value?.id ?? ''), set: (id) => go({ register: inGroup(id)[0].id, show: 'open' }) })
const show = computed(() => (route.query.show as Show) || 'open')
const go = (query: Record<string, string>) => void router.replace({ query: { register: chosen.value?.id, show: show.value, ...query } })

const typed = ref('')
const asked = ref('')
const pause = 120 // ms: who types fast asks once
const waiting = new Delay('search')
watch(typed, (q) => waiting.start(pause, () => { asked.value = q }))
const { data, problem, trace, load } = useResource(
  async () => {
    if (!chosen.value) return null
    const query = { register: chosen.value.id, show: show.value, q: asked.value, limit: mostListed, extra: true }
    return api.get('/registers/entries', { query })
  },
  [() => chosen.value?.id, show, asked, tick],
)
const adding = ref(false)
const { busy, problem: refused, run } = useTask()
const again = () => Promise.all([registers.load(), load()])
function added() {
  adding.value = false
  void again()
}
const confirm = (id: string, step: string, inputs = {}) => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id, step }, body: { inputs } })
  await again()
})
const merge = (id: string, record: string) => confirm(id, 'merge_into', { record, reason: 'same_matter' })

/** A column of long English choices is wide enough to show them in two lines. */
function widthOf(column: number): string {
  const lengths = (data.value?.items ?? []).map((e) => e.cells[column]).filter(lacksChinese).map((text) => text.length)
  return `${Math.min(24, Math.max(9, Math.max(...lengths) * 0.4))}em`
}
const everyColumn = computed<Column<Entry>[]>(() => [
  ...(data.value?.columns ?? [])
    .map(({ key, title }, i) => ({ id: key, title, text: (e: Entry) => e.cells[i], width: i ? widthOf(i) : undefined })),
  { id: '_lookBy', title: t('lookBy'), text: (e: Entry) => (e.look_by ? date(e.look_by) : ''), width: '8em' },
  { id: '_keeper', title: t('keeper'), text: (e: Entry) => e.keeper, width: '8em' },
].map((column) => ({ ...column, sortable: true })))
const first = computed(() => everyColumn.value[0].id)
const chosenColumns = useChosenColumns(
  () => `register/${chosen.value?.id}`, () => [...(data.value?.columns ?? []).filter((c) => !c.extra).map((c) => c.key), '_lookBy'])
const columns = computed(() => everyColumn.value.filter((c, i) => !i || chosenColumns.value.includes(c.id)))
const sort = ref<Sort>()
const selected = ref<string[]>([])
watch([() => chosen.value?.id, show, asked], () => { selected.value = [] })
const order = new Intl.Collator('zh', { numeric: true })
const rows = computed(() => {
  const text = everyColumn.value.find((c) => c.id === sort.value?.by)?.text
  const entries = data.value?.items ?? []
  const direction = sort.value?.descending ? -1 : 1
  return text ? [...entries].sort((a, b) => direction * order.compare(String(text(a) ?? ''), String(text(b) ?? ''))) : entries
})
const ticked = computed(() => {
  const ids = new Set(selected.value)
  return rows.value.filter((e) => ids.has(e.id))
})
const confirmable = computed(() => ticked.value.filter((e) => e.step && !e.twin))
const confirmAll = () => run(async () => {
  try {
    for (const e of confirmable.value) {
      await api.post('/records/{id}/steps/{step}', { path: { id: e.id, step: e.step! }, body: {} })
      selected.value = selected.value.filter((id) => id !== e.id)
    }
  } finally {
    await again()
  }
})
const whole = computed(() => data.value?.found === rows.value.length)
const sheet = ref<{ print: () => void }>()
const exportList = () => run(async () => {
  if (!whole.value && !ticked.value.length) throw new Error(t('tooLong'))
  const ids = (ticked.value.length ? ticked.value : rows.value).map((e) => e.id)
  await download('/registers/export', { register: chosen.value?.id, ids })
})
</script>

<template>
  <div class="noprint">
    <PageHead :title="chosen?.title">
      <template #beside><span v-if="data" role="status">{{ t('total', { n: data.found }) }}</span></template>
      <template v-if="chosen">
        <RouterLink v-if="chosen.places" class="btn" :to="{ path: '/records', query: { show: 'map', layer: chosen.id } }">
          {{ t('map') }}
        </RouterLink>
        <ColumnsMenu v-model="chosenColumns" :columns="everyColumn" :always="first" />
        <RouterLink
          v-if="chosen.may_add && (session.ownsDesk || !session.onShift)" class="btn" :to="{ path: '/import', query: { kind: chosen.id } }"
        >
          {{ t(chosen.id === 'reference' ? 'bringLaw' : 'bring') }}
        </RouterLink>
        <button type="button" class="btn" :disabled="!rows.length" @click="sheet?.print()">{{ t('record.print') }}</button>
        <button type="button" class="btn" :disabled="!rows.length || busy" @click="exportList">{{ t('export') }}</button>
        <button v-if="chosen.may_add" type="button" class="btn main" @click="adding = true">＋ {{ t('add') }}</button>
      </template>
    </PageHead>
    <div v-if="!registers.data.value" class="card">
      <LoadState :problem="registers.problem.value" :trace="registers.trace.value" @retry="registers.load" />
    </div>
    <EmptyState v-else-if="!chosen" class="card" :text="t('noneInUse')">
      <RouterLink v-if="session.ownsDesk" class="btn main" to="/modules">{{ t('moreRegisters') }}</RouterLink>
    </EmptyState>
    <section v-else class="card register">
      <TabBar v-model="group" :tabs="tabs" :label="t('which')" />
      <div class="chips" role="group" :aria-label="t(`group.${group}`)">
        <button
          v-for="r in inGroup(group)" :key="r.id" type="button" class="btn small" :aria-pressed="r.id === chosen.id"
          @click="go({ register: r.id })"
        >
          {{ r.title }} <span class="num">{{ r.entries }}</span> <small v-if="r.retired">{{ t('retired') }}</small>
          <b v-if="r.due" class="num" :title="t('due', { n: r.due })">▲{{ r.due }}</b>
        </button>
        <RouterLink v-if="session.ownsDesk" class="btn small" to="/modules">{{ t('moreRegisters') }}</RouterLink>
      </div>
      <div class="row">
        <span class="field words">
          <input v-model="typed" type="search" autocomplete="off" :placeholder="t('hint')" :aria-label="t('hint')">
        </span>
        <span class="chips">
          <button v-for="s in shows" :key="s" type="button" class="btn small" :aria-pressed="s === show" @click="go({ show: s })">
            {{ t(s, { n: s === 'due' ? chosen.due : chosen.entries }) }}
          </button>
        </span>
        <b v-if="ticked.length" class="small">{{ t('bulk.count', { n: ticked.length }) }}</b>
        <button v-if="confirmable.length" type="button" class="btn small" :disabled="busy" @click="confirmAll">
          {{ labelled(t('confirm'), String(confirmable.length)) }}
        </button>
        <details v-if="data?.without?.length" class="soft small">
          <summary>{{ t('without', { n: data.without.length }) }}</summary>
          <p class="wrap">{{ data.without.join(t('mark.and')) }}</p>
        </details>
      </div>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p v-if="data && !whole" class="amber small">{{ t('more', { n: data.found, shown: rows.length }) }}</p>
      <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="8" @retry="load" />
      <EmptyState v-else-if="!rows.length && lacksChinese(asked)" :text="t('search.chineseOnly')" />
      <EmptyState v-else-if="!rows.length" :text="t(asked || show !== 'open' ? 'none' : chosen.may_add ? 'empty' : 'emptyForReader')" />
      <DataTable
        v-else v-model:selected="selected" v-model:sort="sort" fixed :label="chosen.title" :rows="rows" :row-key="(e) => e.id"
        :columns="[...columns, { id: '_step', title: t('confirm'), width: lang === 'en' ? '12em' : '9em', actions: true }]"
        :row-name="(e) => t('bulk.pick', { what: e.title })"
      >
        <template v-for="c in columns" :key="c.id" #[c.id]="{ row }">
          <b v-if="c.id === first && row.implied">{{ c.text?.(row) }}</b>
          <RouterLink v-else-if="c.id === first" :to="`/r/${row.id}`" class="name" data-stop>{{ c.text?.(row) }}</RouterLink>
          <a v-else-if="c.id === 'phone' && c.text?.(row)" class="num" :href="`tel:${c.text(row)}`">{{ c.text(row) }}</a>
          <b v-else-if="c.id === '_lookBy' && (row.twin || row.late)" class="amber">▲ {{ t(row.twin ? 'twin' : 'late') }}</b>
          <span v-else class="two-lines" :title="String(c.text?.(row) ?? '')">{{ c.text?.(row) }}</span>
        </template>
        <template #_step="{ row }">
          <button v-if="row.twin && session.runsDesk" type="button" class="btn small" :disabled="busy" @click="merge(row.id, row.twin)">
            {{ t('mergeTwin') }}
          </button>
          <button v-else-if="row.step" type="button" class="btn small" :disabled="busy" @click="confirm(row.id, row.step)">
            {{ t('confirm') }}
          </button>
        </template>
      </DataTable>
    </section>
    <FeatureSlot
      v-if="chosen && data && show === 'open'" at="below" :slots="slots"
      :context="{ register: chosen.id, mayAdd: chosen.may_add, typed: asked, titles: rows.map((e) => e.title), reload: again }"
    />
  </div>
  <PrintSheet
    ref="sheet" :title="t('sheet', { place: session.session?.box.organisation_name ?? '', what: chosen?.title ?? '', n: rows.length })"
    :columns="columns" :rows="rows" :whole="whole"
  />
  <EntryDialog
    v-if="adding && chosen" :kind="chosen.id" :title="`${t('add')}${t('mark.colon')}${chosen.title}`"
    @done="added" @close="adding = false"
  />
</template>

<style scoped>
.register { display: grid; gap: 8px; grid-template-columns: minmax(0, 1fr); padding-top: 4px; }
.words { width: 300px; max-width: 100%; }
.register .words input { padding: 3px 8px; font-size: 14px; }
.name { font-weight: 600; text-decoration: none; }
</style>
