<script setup lang="ts">
// Matters by queue, kind, type, state, place and clock, at a county across
// its townships; the address holds the filter.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api } from '../../shared/api'
import { dateTime, say, t, type Key } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { nextOf, useFurther, useResource } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Field, Row } from '../../shared/types'
import { clockFilters, overTowns } from '../../list/filters'
import BulkBar from '../../list/BulkBar.vue'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import NearScreen from '../../list/NearScreen.vue'
import PageHead from '../../kit/PageHead.vue'

const route = useRoute()
const router = useRouter()
const reference = useReference()
const workbench = useWorkbench()
const pageSize = 50
const queues: [string, Key][] = [
  ['mine', 'list.mine'],
  ['overdue', 'bench.overdue'],
  ['copied', 'list.copied'],
  ['reported', 'list.reported'],
  ...(useSession().has('petition_officer', 'leader') ? [['first', 'list.first'] as [string, Key]] : []),
]

const q = computed(() => route.query as Record<string, string>)
const filtered = computed(() => Object.keys(q.value).length > 0)
const kinds = computed(() =>
  (reference.catalogue?.kinds ?? []).filter((k) => ['event', 'mediation', 'petition', 'notice'].includes(k.family)),
)
const kind = computed(() => reference.kind(q.value.kind ?? ''))
const states = computed(() => kind.value?.states ?? [])
const types = computed(() => {
  const field = kind.value?.fields.find((f) => f.key === kind.value!.search.type)
  return field ? reference.choices(field) : []
})
/** Who works for a county lists the matters of all townships. */
const towns = computed(() => {
  const below = reference.orgChoices(['township'], true)
  return overTowns() && below.length ? [{ value: 'all', text: t('list.wholeCounty') }, ...below] : []
})
const villages = computed(() =>
  reference.orgChoices(['village'], true).filter((v) => !q.value.town || q.value.town === 'all' || v.value.startsWith(q.value.town)),
)
const urgencies = computed(() => reference.choices({ key: 'urgency', type: 'code', table: 'urgency' } as Field))
const since = computed(() => (['from', 'closed'] as const).filter((k) => q.value[k]))
/** asked turns the address into the server's conditions. */
function asked(): Record<string, string> {
  const { clock, ...rest } = q.value
  return { ...rest, ...clockFilters[clock ?? '']?.query(serverNow.value) }
}

const selected = ref<string[]>([])
const changed = ref(false)
const fetchPage = (cursor?: string) => api.get('/records', { query: { limit: pageSize, ...asked(), cursor } })
const { data, problem, trace, load } = useResource(() => fetchPage(), [() => route.query])
const { pages, more, busy, problem: moreProblem } = useFurther(data, (of) => (nextOf(of) ? fetchPage(nextOf(of)) : undefined))
watch(data, () => { changed.value = false })
watch(() => workbench.tick, () => {
  if (pages.value.length > 1) changed.value = true // who reads far down is not thrown back to the top
  else void load()
})

/** below names what was chosen within another choice. */
const below: Record<string, string[]> = { kind: ['state', 'type'], town: ['village'] }
function set(key: string, value: unknown) {
  const query: Record<string, string> = { ...q.value, [key]: String(value ?? '') }
  if (!value) delete query[key]
  for (const narrower of below[key] ?? []) delete query[narrower]
  void router.replace({ query })
}
const href = (r: Row) => `/app/r/${r.id}`
</script>

<template>
  <PageHead :title="t('nav.records')" />
  <section class="card">
    <div class="filters">
      <el-select :model-value="q.queue ?? ''" :aria-label="t('list.queue')" @change="(v: string) => set('queue', v)">
        <el-option value="" :label="t('list.everything')" />
        <el-option v-for="[id, text] in queues" :key="id" :value="id" :label="t(text)" />
      </el-select>
      <el-select :model-value="q.kind ?? ''" :aria-label="t('form.kind')" @change="(v: string) => set('kind', v)">
        <el-option value="" :label="t('list.allKinds')" />
        <el-option v-for="k in kinds" :key="k.id" :value="k.id" :label="say(k.title)" />
      </el-select>
      <ChoiceSelect
        v-if="types.length"
        :model-value="q.type"
        :choices="types"
        :label="t('list.type')"
        :placeholder="t('list.allTypes')"
        @update:model-value="(v) => set('type', v)"
      />
      <el-select v-if="q.kind" :model-value="q.state ?? ''" :aria-label="t('list.state')" @change="(v: string) => set('state', v)">
        <el-option value="" :label="t('list.allStates')" />
        <el-option v-for="s in states" :key="s.id" :value="s.id" :label="say(s.title)" />
      </el-select>
      <ChoiceSelect
        v-if="towns.length"
        :model-value="q.town"
        :choices="towns"
        :label="t('list.town')"
        :placeholder="t('list.ownTown')"
        @update:model-value="(v) => set('town', v)"
      />
      <ChoiceSelect
        :model-value="q.village"
        :choices="villages"
        :label="t('list.village')"
        :placeholder="t('list.allVillages')"
        @update:model-value="(v) => set('village', v)"
      />
      <el-select :model-value="q.clock ?? ''" :aria-label="t('list.clock')" @change="(v: string) => set('clock', v)">
        <el-option value="" :label="t('list.anyClock')" />
        <el-option v-for="(f, id) in clockFilters" :key="id" :value="id" :label="t(f.text)" />
      </el-select>
      <el-select :model-value="q.urgency ?? ''" :aria-label="t('list.urgency')" @change="(v: string) => set('urgency', v)">
        <el-option value="" :label="t('list.anyUrgency')" />
        <el-option v-for="u in urgencies" :key="u.value" :value="u.value" :label="u.text" />
      </el-select>
      <el-tag v-for="k in since" :key="k" closable @close="set(k, '')">
        {{ t(k === 'from' ? 'list.reportedSince' : 'list.closedSince', { date: dateTime(Number(q[k])).slice(0, 10) }) }}
      </el-tag>
      <el-checkbox :model-value="q.open === 'true'" @change="(v: unknown) => set('open', v ? 'true' : '')">
        {{ t('list.open') }}
      </el-checkbox>
      <el-button v-if="filtered" text @click="router.replace({ query: {} })">{{ t('list.clear') }}</el-button>
    </div>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="10" @retry="load" />
    <EmptyState v-else-if="!data.items.length" :text="t(filtered ? 'list.none' : 'list.nothing')">
      <el-button v-if="filtered" @click="router.replace({ query: {} })">{{ t('list.clear') }}</el-button>
    </EmptyState>
    <template v-else>
      <BulkBar v-model="selected" @done="load" />
      <p v-if="changed" class="changed" role="status">
        <el-button type="primary" size="small" @click="load">{{ t('list.changed') }}</el-button>
      </p>
      <NearScreen v-for="(page, i) in pages" :key="i" class="page-of-rows">
        <RowList v-model:selected="selected" :rows="page.items" :href="href" empty="" />
      </NearScreen>
      <p v-if="moreProblem" class="error" role="alert">{{ moreProblem }}</p>
      <NearScreen v-if="nextOf(pages)" :key="nextOf(pages)" class="more" @near="more">
        <el-button :loading="busy" @click="more">{{ t('common.more') }}</el-button>
      </NearScreen>
    </template>
  </section>
</template>

<style scoped>
.filters {
  display: flex; flex-wrap: wrap; gap: 10px; align-items: center; padding-bottom: 12px; margin-bottom: 6px;
  border-bottom: 1px solid var(--line);
}
.filters .el-select { width: 190px; }
.page-of-rows + .page-of-rows { border-top: 1px solid var(--line); }
.changed { position: sticky; top: 48px; z-index: 2; text-align: center; }
.more { padding-top: 12px; text-align: center; }
</style>
