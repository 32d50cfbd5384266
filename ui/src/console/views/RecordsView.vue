<script setup lang="ts">
// The one list of matters: views, search results and the rows behind a link, as a table or a map.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import WhatNext from '../../kit/WhatNext.vue'
import { useListAddress } from '../../list/address'
import BulkBar from '../../list/BulkBar.vue'
import { allColumns, columnOf, isLoaded, paperColumns, useChosenColumns, usualColumns, type ColumnId } from '../../list/columns'
import ColumnChoices from '../../list/ColumnChoices.vue'
import { bodyOf, overTowns } from '../../list/filters'
import ListFilters from '../../list/ListFilters.vue'
import ListMenu from '../../list/ListMenu.vue'
import { fromHit } from '../../list/marks'
import { useMatters } from '../../list/matters'
import MatterTable from '../../list/MatterTable.vue'
import NearHits from '../../list/NearHits.vue'
import NextStep from '../../list/NextStep.vue'
import PrintSheet from '../../list/PrintSheet.vue'
import SaveView from '../../list/SaveView.vue'
import SearchNotes from '../../list/SearchNotes.vue'
import { sheetTitle } from '../../list/title'
import { addressOf, allViews, loadSavedViews, savedViewsKnown } from '../../list/views'
import { t } from '../../list/words'
import { api, download } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { lang } from '../../shared/i18n'
import { lacksChinese } from '../../shared/language'
import { lazy } from '../../shared/pending'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'

const AskFullExport = lazy(() => import('../../list/AskFullExport.vue'))
const ListMap = lazy(() => import('../../list/ListMap.vue'))
const ScanPage = lazy(() => import('../../list/ScanPage.vue'))
const route = useRoute()
const router = useRouter()
const reference = useReference()
const { view, viewId, filter, words, sort, narrowed, onMap, set, clear, change, search } = useListAddress()
const task = useTask()
if (!savedViewsKnown()) void task.run(loadSavedViews)
/** The address names a view that is not known: a saved one on its way, or one that the person does not have. */
const unknownView = computed(() => !!viewId.value && !view.value)

const query = computed(() => (unknownView.value ? undefined : {
  filter: bodyOf({ ...filter.value, q: words.value }), sort: sort.value?.by, descending: sort.value?.descending, places: onMap.value,
}) as Schemas['ListQuery'] | undefined)
const { list, hits, rows, counting, changed, problem, trace, load, show, ensure } = useMatters(query)
const selected = ref<string[]>([])
watch(() => JSON.stringify(query.value?.filter), () => { selected.value = [] })
watch(list, (now) => {
  const there = new Set(now?.ids)
  if (now && !counting.value && selected.value.some((id) => !there.has(id))) selected.value = selected.value.filter((id) => there.has(id))
})

/** A county's list holds its townships' matters until a place is chosen. */
const town = computed(() => filter.value.town || (overTowns() && !filter.value.village ? 'all' : undefined))
/** English words are wider, and leave no room for the topic unless somebody chooses it. */
const usual = (): string[] => view.value?.columns ?? [
  ...usualColumns, ...(town.value === 'all' ? ['town'] : lang.value === 'en' ? [] : ['topic']),
  ...(filter.value.open === 'true' ? [] : ['created']),
]
const chosenColumns = useChosenColumns(() => view.value?.id ?? '', usual)
const columns = computed(() => allColumns.filter((id) => id === 'title' || chosenColumns.value.includes(id)) as ColumnId[])

const heading = computed(() => (words.value ? t('found') : view.value?.title() ?? t('view.all')))
const length = computed(() => rows.value.length.toLocaleString('en') + (list.value?.more ? '+' : ''))
const title = computed(() => sheetTitle(filter.value, view.value, !!words.value))
const sheet = ref<{ print: () => void; busy: boolean }>()
const onPaper = computed(() => rows.value.filter(isLoaded))
function toExport(): Schemas['ListExportInput'] {
  const ticked = new Set(selected.value)
  const ids = list.value?.ids.filter((id) => ticked.has(id))
  return { query: { ...query.value, places: false }, title: title.value, ids }
}
const exportList = () => task.run(() => download('/lists/export', toExport()))
const inFull = ref<Schemas['ListExportInput']>()

const mayImport = useSession().owns('duty_officer', 'leader', 'justice_officer', 'petition_officer')
const saving = ref(false)
function saved(id: string) {
  saving.value = false
  void router.push(`/records?view=${id}`)
}
const removeView = () => task.run(async () => {
  await api.del('/lists/views/{id}', { path: { id: viewId.value } })
  await router.replace('/records')
  await loadSavedViews()
})
/** A hit on a scan comes first, since the line is cut at its end. */
const snippetsOf = (id: string) => [...hits.value.get(id)?.snippets ?? []].sort((a, b) => Number(!a.scan) - Number(!b.scan))
const scanned = ref<{ record: string; at: Schemas['ScanPage']; name: string }>()
// An address with show=scan opens the first hit in a scan, once.
watch(() => route.query.show === 'scan' && list.value?.ids.find((id) => snippetsOf(id)[0]?.scan), (record) => {
  if (!record) return
  const [{ scan, field }] = snippetsOf(record)
  scanned.value = { record, at: scan!, name: field }
  void change({ show: undefined })
})
function narrow(by: string, code: string) {
  void change({ view: view.value?.id, [by]: code, show: by === 'town' ? 'map' : undefined })
}
</script>

<template>
  <div class="fill noprint">
    <div class="fill-main">
      <PageHead :title="heading" :tab="view?.saved ? t('view.all') : heading" :about="view?.about ?? 'find'">
        <template #beside>
          <span v-if="list" class="total" role="status">{{ t('total', { n: length }) }}</span>
          <span v-if="list?.uncounted" class="soft small">{{ t('uncounted', { n: list.uncounted }) }}</span>
        </template>
        <component :is="tool" v-for="(tool, i) in view?.tools" :key="i" @done="load" />
        <span class="chips">
          <button type="button" class="btn" :aria-pressed="!onMap" @click="change({ show: undefined })">{{ t('table') }}</button>
          <button type="button" class="btn" :aria-pressed="onMap" @click="change({ show: 'map' })">{{ t('map') }}</button>
        </span>
        <button type="button" class="btn" :disabled="!rows.length || counting || sheet?.busy" @click="sheet?.print()">
          {{ t('record.print') }}
        </button>
        <button type="button" class="btn" :disabled="!rows.length || task.busy.value" @click="exportList">
          {{ selected.length ? t('exportSome', { n: selected.length }) : t('export') }}
        </button>
        <ListMenu>
          <RouterLink v-if="mayImport && !view?.tools" :to="{ path: '/import', query: { kind: filter.kind ?? filter.family } }">
            {{ t('import') }}
          </RouterLink>
          <button type="button" :disabled="!rows.length" @click="inFull = toExport()">{{ t('full') }}</button>
          <template #views>
            <button v-if="query && !words" type="button" @click="saving = true">＋ {{ t('save') }}</button>
            <button v-if="view?.saved" type="button" @click="removeView">{{ t('save.remove') }}</button>
            <RouterLink v-for="v in allViews()" :key="v.id" :to="addressOf(v)">{{ v.saved ? '☆ ' : '' }}{{ v.title() }}</RouterLink>
          </template>
          <template v-if="!onMap" #columns>
            <ColumnChoices v-model="chosenColumns" :columns="allColumns.map(columnOf)" always="title" />
          </template>
        </ListMenu>
      </PageHead>
      <ListFilters :filter="filter" :words="words" :facets="list?.facets" :narrowed="narrowed" @set="set" @search="search" @clear="clear">
        <button v-if="changed" type="button" class="btn small main" @click="load">{{ t('list.changed') }}</button>
      </ListFilters>
      <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
      <p v-if="list && problem" class="error" role="alert">
        {{ problem }} <button type="button" class="btn small" @click="load">{{ t('common.retry') }}</button>
      </p>
      <div class="notes small amber" role="status">
        <p v-if="list?.more && !counting">▲ {{ t('bounded', { n: rows.length.toLocaleString('en') }) }}</p>
        <SearchNotes v-if="list?.search" :notes="list.search" @search="search" />
      </div>
      <div class="fill-rest">
        <EmptyState v-if="unknownView && savedViewsKnown()" :text="t('noView')" />
        <LoadState v-else-if="!list" :problem="problem" :trace="trace" :rows="10" @retry="load" />
        <ListMap
          v-else-if="onMap" :places="list.places ?? []" :rows="rows" :ensure="ensure" :town="town"
          :layer="route.query.layer?.toString()" @narrow="narrow"
        />
        <EmptyState v-else-if="!rows.length" :text="t(lacksChinese(words) ? 'search.chineseOnly' : words ? 'notFound' : 'list.none')">
          <button v-if="filter.open" type="button" class="btn" @click="set({ open: '' })">{{ t('withClosed') }}</button>
          <WhatNext v-if="!viewId && !words && !narrowed" matters />
        </EmptyState>
        <MatterTable
          v-else v-model:selected="selected" v-model:sort="sort" :class="{ searched: words }" sortable :label="heading" :rows="rows"
          :columns="columns" :wide-action="!!view?.action" @drawn="show"
        >
          <template #village="{ row }">
            <button v-if="row.village" type="button" class="bare place" :title="t('onlyThis')" @click="set({ village: row.village })">
              {{ reference.orgName(row.village) }}
            </button>
          </template>
          <template v-if="words" #under="{ row }">
            <span class="snippets small">
              <span v-for="(s, i) in snippetsOf(row.id)" :key="i" class="snippet">
                <button
                  v-if="s.scan" type="button" class="bare scan" :title="s.field"
                  @click="scanned = { record: row.id, at: s.scan, name: s.field }"
                >{{ t('scan.open', { n: s.scan.page }) }}</button>
                <span v-else class="soft">{{ s.field }}{{ t('mark.colon') }}</span>
                <component :is="p.hit ? 'mark' : 'span'" v-for="(p, j) in fromHit(s)" :key="j">{{ p.text }}</component>
              </span>
            </span>
          </template>
          <template #action="{ row }">
            <component :is="view.action" v-if="view?.action" :row="row" @done="load"><NextStep :row="row" /></component>
            <NextStep v-else :row="row" />
          </template>
        </MatterTable>
        <NearHits v-if="!onMap && list?.search?.near" :hits="list.search.near" />
      </div>
      <BulkBar v-model="selected" class="at-foot" up @done="load" />
    </div>
  </div>
  <PrintSheet
    ref="sheet" :title="t('sheet.counted', { title, n: length })" :columns="paperColumns(columns)" :rows="onPaper"
    :whole="!list?.more && onPaper.length === rows.length" :prepare="() => ensure(list?.ids ?? [])"
  />
  <ScanPage v-if="scanned" v-bind="scanned" :words="words" @close="scanned = undefined" />
  <AskFullExport v-if="inFull" :list="inFull" @close="inFull = undefined" />
  <SaveView
    v-if="saving && query" :query="query" :columns="columns" :proposed="view?.saved ? view.title() : title"
    @saved="saved" @close="saving = false"
  />
</template>

<style scoped>
.chips { gap: 2px; }
.place { min-height: 24px; }
.place:hover { color: var(--brand); text-decoration: underline; }
.snippets { display: block; height: 20px; overflow: hidden; text-overflow: ellipsis; }
.scan { margin-right: 8px; color: var(--brand); text-decoration: underline; outline-offset: -2px; }
.snippet { margin-right: 12px; }
.searched :deep(table.data.fixed tr:not(.gap) td) { height: 52px; }
.fill-main .at-foot { top: auto; bottom: 0; margin: 6px 0 0; }
@media screen and (min-width: 1001px) and (min-height: 501px) {
  .fill-rest :deep(.table-scroll) { overflow: visible; }
  .fill-rest :deep(thead th) { position: sticky; top: 0; z-index: 1; background: var(--card); }
  /* With an opaque background the browser moves the rows that it has painted, and does not paint them again. */
  .fill-rest { background: var(--card); scroll-padding-top: 40px; }
}
</style>
