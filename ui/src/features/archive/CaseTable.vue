<script setup lang="ts">
// The catalogue of the archive: what was filed, found by words and by codes. What
// is looked for goes in the body of a request, so that no address tells it.
import { computed, ref } from 'vue'
import ClearableInput from '../../kit/ClearableInput.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import type { Column } from '../../kit/table'
import { pieces } from '../../list/marks'
import NearHits from '../../list/NearHits.vue'
import SearchNotes from '../../list/SearchNotes.vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { lacksChinese } from '../../shared/language'
import { lazy } from '../../shared/pending'
import { useFurther, useResource } from '../../shared/resource'
import type { SearchInput } from '../../shared/types'
import { t } from './words'

/** With `digests` the box has its own cases and what other townships share; otherwise it is the county's and holds all cases. */
const props = defineProps<{ digests: boolean }>()
const facets = ['town', 'type', 'year', 'outcome'] as const
const page = 50
const typed = ref('')
const q = ref<SearchInput>({})
const fetchPage = (offset = 0) =>
  api.post('/search', { body: { ...q.value, kind: 'archive', sort: q.value.q ? '' : 'time', limit: page, offset } })
const { data, problem, load } = useResource(() => fetchPage(), [q])
const further = useFurther(data, (pages) => fetchPage(pages.flatMap((p) => p.items).length))
/** A long result is counted exactly only when its last page is read. */
const total = computed(() => further.pages.value.slice(-1)[0]?.total ?? 0)
const hits = computed(() => further.pages.value.flatMap((p) => p.items))
/** said is what of a case has the words; its codes stand in the columns. */
const said = (h: (typeof hits.value)[number]) =>
  (h.snippets ?? []).filter((s) => !s.text.includes(h.row.heading) && s.text !== h.row.title)
const ScanPage = lazy(() => import('../../list/ScanPage.vue'))
const scanned = ref<{ record: string; at: Schemas['ScanPage']; name: string }>()
function search(words: string) {
  typed.value = words
  q.value = { ...q.value, q: words.trim() }
}
const narrow = (facet: typeof facets[number], value: string) => { q.value = { ...q.value, [facet]: value || undefined } }
const columns = computed<Column<(typeof hits.value)[number]>[]>(() => [
  { id: 'case', title: t('case') },
  { id: 'type', title: t('type'), text: (h) => h.row.type_text },
  { id: 'committee', title: t(props.digests ? 'town' : 'committee') },
  { id: 'year', title: t('year'), text: (h) => new Date(h.row.created_at).getFullYear() },
  { id: 'outcome', title: t('outcome'), text: (h) => h.outcome },
])
</script>

<template>
  <section>
    <form class="row bar" role="search" @submit.prevent="search(typed)">
      <ClearableInput v-model="typed" class="grow" maxlength="100" :placeholder="t('find')" :aria-label="t('find')" />
      <select
        v-for="f in facets" :key="f" class="input facet" :value="q[f] ?? ''" :aria-label="t(f)"
        @change="narrow(f, ($event.target as HTMLSelectElement).value)"
      >
        <option value="">{{ t(f) }}</option>
        <option v-if="q[f] && !data?.facets[f]?.some((c) => c.code === q[f])" :value="q[f]">{{ q[f] }}</option>
        <option v-for="c in data?.facets[f] ?? []" :key="c.code" :value="c.code">{{ c.text + t('mark.aside', { text: c.count }) }}</option>
      </select>
      <button type="submit" class="btn main">{{ t('search') }}</button>
    </form>
    <LoadState v-if="!data" :problem="problem" :rows="8" @retry="load" />
    <template v-else>
      <p class="soft">{{ t('total', { n: total }) }} · {{ t(digests ? 'whyDigests' : 'why') }}</p>
      <SearchNotes v-if="q.q" role="status" :notes="data" @search="search" />
      <EmptyState v-if="!hits.length" :text="t(lacksChinese(q.q) ? 'search.chineseOnly' : 'none')" />
      <DataTable v-else :label="t('case')" :columns="columns" :rows="hits" :row-key="(h) => h.row.id">
        <template #case="{ row: h }">
          <RouterLink :to="`/r/${h.row.id}`">{{ h.row.title || h.row.heading }}</RouterLink>
          <span class="soft small number">{{ h.row.number }}</span>
          <span v-for="(s, i) in said(h)" :key="i" class="soft small snippet">
            <button v-if="s.scan" type="button" class="btn small link" @click="scanned = { record: h.row.id, at: s.scan, name: s.field }">
              {{ t('scanPage', { n: s.scan.page }) }}
            </button>
            {{ s.field }}{{ t('mark.colon') }}
            <component :is="p.hit ? 'mark' : 'span'" v-for="(p, j) in pieces(s)" :key="j">{{ p.text }}</component>
          </span>
        </template>
        <template #committee="{ row: h }">
          {{ h.committee || h.row.custodian_name }} <span v-if="h.committee" class="soft small">{{ h.row.custodian_name }}</span>
        </template>
      </DataTable>
      <NearHits v-if="data.near" :hits="data.near" />
      <p v-if="total > hits.length" class="further">
        <button type="button" class="btn" :disabled="further.busy.value" @click="further.more">{{ t('more') }}</button>
      </p>
    </template>
    <ScanPage v-if="scanned" v-bind="scanned" :words="q.q" @close="scanned = undefined" />
  </section>
</template>

<style scoped>
.bar { flex-wrap: wrap; gap: 8px; margin-bottom: 10px; }
.bar .grow { min-width: 240px; }
.facet { width: 150px; }
.number { margin-left: 8px; }
.snippet { display: block; }
.further { padding-top: 12px; text-align: center; }
</style>
