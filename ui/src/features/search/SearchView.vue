<script setup lang="ts">
// Search by words; facets narrow, chips show what narrows. What is looked for
// is often a person: it goes to the box in the body of a request and stays
// with this entry of the history, sealed, so that back and reload bring it
// again, and no address tells it.
import { computed, nextTick, onMounted, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useFurther, useResource } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import { opened, sealed } from '../../shared/sealed'
import { matches, useReference } from '../../shared/stores/reference'
import type { Row, SearchInput, SearchResult } from '../../shared/types'
import { pieces } from './marks'
import { recent, remember } from './searches'
import { t, type Key } from './words'

const facets = ['kind', 'type', 'town', 'village', 'year', 'state', 'outcome', 'mediator', 'typical'] as const
const pageSize = 30
const mostOfFacet = 10
const mostOffered = 8
const deepest = 1000 // the box answers no further down

const route = useRoute()
const router = useRouter()
/** linked is a search that came as a link. */
function linked(): SearchInput {
  const { from, to, ...words } = route.query as Record<string, string>
  return { ...words, ...(from && { from: Number(from) }), ...(to && { to: Number(to) }) }
}
const q = ref(opened<SearchInput>(history.state?.asked) ?? linked())
const text = ref(q.value.q ?? '')
const asked = computed(() => Object.values(q.value).some((part) => part !== undefined))
function ask(next: SearchInput) {
  q.value = next
  history.replaceState({ ...history.state, asked: sealed(next) }, '')
}
onMounted(async () => {
  if (!Object.keys(route.query).length) return
  await router.replace({ query: {} })
  ask(q.value)
})
const fetchPage = (offset = 0) => api.post('/search', { body: { limit: pageSize, offset, ...q.value } })
const { data, problem, trace, busy, load } = useResource(async () => (asked.value ? fetchPage() : null), [q])
const hitsOf = (pages: SearchResult[]) => pages.flatMap((p) => p.items)
const further = useFurther(data, (pages) => fetchPage(hitsOf(pages).length))
const hits = computed(() => hitsOf(further.pages.value))
const rest = computed(() => Math.min(data.value?.total ?? 0, deepest) - hits.value.length)

function go() {
  const words = text.value.trim()
  remember(words)
  ask({ ...q.value, q: words })
}

// Suggestions are what everybody may know: places and types, by characters,
// pinyin or initials; before anything is typed, what was looked for last.
const reference = useReference()
const known = computed(() => [
  ...reference.orgChoices(),
  ...(reference.catalogue?.kinds ?? []).flatMap((k) => k.fields.filter((f) => f.key === 'type').flatMap((f) => reference.choices(f))),
])
function suggest(typed: string, show: (found: { value: string }[]) => void) {
  const found = typed.trim() ? known.value.filter((c) => matches(c, typed)).map((c) => c.text) : recent
  show([...new Set(found)].slice(0, mostOffered).map((value) => ({ value })))
  setTimeout(tidy)
}
/** The library puts one list box into another, and names a chosen suggestion
 *  before there is one: who listens would be misled. */
function tidy() {
  box.value?.querySelector('input')?.removeAttribute('aria-activedescendant')
  document.querySelectorAll('.el-autocomplete-suggestion__list').forEach((list) => list.closest('.el-popper')?.removeAttribute('role'))
}
onMounted(tidy)

const day = 24 * 3600 * 1000
const dates = computed({
  get: () => (q.value.from ? [new Date(q.value.from), new Date(q.value.to! - day)] : null),
  set: (range: Date[] | null) => ask({ ...q.value, from: range ? +range[0] : undefined, to: range ? +range[1] + day : undefined }),
})
const sort = (by: string) => ask({ ...q.value, sort: by })
const narrow = (name: typeof facets[number], code: string) => ask({ ...q.value, [name]: q.value[name] === code ? undefined : code })
const chips = computed(() => facets.filter((f) => q.value[f]).map((f) => {
  const known = data.value?.facets[f]?.find((c) => c.code === q.value[f])
  return { name: f, code: q.value[f]!, text: known?.text ?? q.value[f] }
}))
const box = ref<HTMLElement>()
onMounted(() => nextTick(() => box.value?.querySelector('input')?.focus()))
const href = (r: Row) => `/app/r/${r.id}`
const snippetsOf = (id: string) => hits.value.find((h) => h.row.id === id)?.snippets ?? []
</script>

<template>
  <PageHead />
  <form ref="box" class="row bar" role="search" @submit.prevent="go">
    <el-autocomplete
      v-model="text"
      class="grow"
      size="large"
      maxlength="100"
      clearable
      :debounce="50"
      :fetch-suggestions="suggest"
      :placeholder="t('search.hint')"
      :aria-label="t('nav.search')"
      @select="go"
      @keydown.enter="go"
    />
    <el-button type="primary" size="large" native-type="submit" :loading="busy">{{ t('nav.search') }}</el-button>
  </form>
  <EmptyState v-if="!asked" class="card" :text="t('search.begin')" />
  <div v-else-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="found">
    <aside class="card facets" :aria-label="t('search.narrow')">
      <template v-for="f in facets" :key="f">
        <section v-if="(data.facets[f]?.length ?? 0) > (f === 'town' ? 1 : 0)">
          <h2>{{ t(`facet.${f}` as Key) }}</h2>
          <button
            v-for="c in data.facets[f].slice(0, mostOfFacet)"
            :key="c.code"
            type="button"
            :aria-pressed="q[f] === c.code"
            @click="narrow(f, c.code)"
          >
            <span class="grow">{{ q[f] === c.code ? '✓ ' : '' }}{{ c.text }}</span>
            <span class="num">{{ c.count }}</span>
          </button>
        </section>
      </template>
    </aside>
    <section class="card">
      <div class="row summary">
        <span class="soft" aria-live="polite">
          {{ t(data.alike ? 'search.alike' : data.exact ? 'search.total' : 'search.about', { n: data.total, ms: data.took_ms }) }}
        </span>
        <span v-if="data.partial" class="amber">▲ {{ t('search.partial') }}</span>
        <a v-if="data.instead" href="#" @click.prevent="text = data.instead; go()">{{ t('search.instead', { words: data.instead }) }}</a>
        <span v-if="data.rebuilding" class="amber">▲ {{ t('search.rebuilding', { n: data.percent }) }}</span>
        <span v-else-if="data.indexed_to < data.head" class="amber">▲ {{ t('search.behind') }}</span>
        <el-tag v-for="c in chips" :key="c.name" closable @close="narrow(c.name, c.code)">{{ c.text }}</el-tag>
        <span class="grow" />
        <el-date-picker
          v-model="dates"
          class="dates"
          type="daterange"
          :start-placeholder="t('search.from')"
          :end-placeholder="t('search.to')"
          :aria-label="t('search.dates')"
        />
        <el-select :model-value="q.sort ?? ''" class="sort" :aria-label="t('search.sort')" @change="sort">
          <el-option value="" :label="t('search.relevance')" />
          <el-option value="time" :label="t('search.time')" />
        </el-select>
      </div>
      <EmptyState v-if="!hits.length" :text="t('search.none')">
        <el-button v-if="chips.length" @click="ask({ q: q.q })">{{ t('list.clear') }}</el-button>
      </EmptyState>
      <RowList v-else :rows="hits.map((h) => h.row)" :href="href" empty="">
        <template #default="{ row }">
          <span v-for="(s, i) in snippetsOf(row.id)" :key="i" class="snippet">
            <span class="soft">{{ s.field }}{{ t('mark.colon') }}</span>
            <template v-for="(p, j) in pieces(s)" :key="j">
              <mark v-if="p.hit">{{ p.text }}</mark>
              <template v-else>{{ p.text }}</template>
            </template>
          </span>
        </template>
      </RowList>
      <p v-if="further.problem.value" class="error" role="alert">{{ further.problem.value }}</p>
      <p v-if="rest > 0" class="further">
        <el-button :loading="further.busy.value" @click="further.more">{{ t('search.rest', { n: rest }) }}</el-button>
      </p>
    </section>
  </div>
</template>

<style scoped>
.bar { margin-bottom: var(--gap); }
.found { display: grid; grid-template-columns: 230px minmax(0, 1fr); gap: var(--gap); align-items: start; }
.facets { display: grid; gap: 14px; }
.facets h2 { font-size: 13px; color: var(--soft); }
.facets button {
  display: flex; gap: 8px; width: 100%; padding: 4px 8px; border: 0; border-radius: 4px; background: none;
  color: var(--ink); font: inherit; text-align: left; cursor: pointer;
}
.facets button:hover { background: var(--brand-pale); }
.facets button[aria-pressed=true] { background: var(--brand-pale); color: var(--brand); font-weight: 600; }
.summary { padding-bottom: 8px; border-bottom: 1px solid var(--line); }
.sort { width: 130px; }
.summary :deep(.dates) { flex: 0 0 240px; }
.snippet { display: block; font-size: 14px; }
.further { padding-top: 12px; text-align: center; }
@media (max-width: 900px) {
  .found { grid-template-columns: minmax(0, 1fr); }
}
</style>
