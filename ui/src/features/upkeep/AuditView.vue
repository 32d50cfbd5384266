<script setup lang="ts">
// The chained audit in sentences, latest first. The box applies the filters.
import { computed, reactive, ref, watch } from 'vue'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import ErasingList from '../../shared/ErasingList.vue'
import { dateTime, fromInputTime, say } from '../../shared/i18n'
import { nextOf, useFurther, useResource } from '../../shared/resource'
import { optionText, useReference, type Choice } from '../../shared/stores/reference'
import type { AuditEntry } from '../../shared/types'
import { t } from './words'

const dayLength = 24 * 3600_000
const reference = useReference()
/** Reads are who looked at what, and writes are the steps on every record. */
const of = ref('reads')
const tabs = computed(() => [{ id: 'reads', text: t('admin.reads') }, { id: 'writes', text: t('admin.writes') }])
const filter = reactive<{ actor?: string; action?: string; from: string; to: string }>({ from: '', to: '' })
watch(of, () => { filter.action = undefined }, { flush: 'sync' })
const startOf = (day: string) => Math.max(fromInputTime(day && `${day}T00:00`) || 0, 0) || undefined
const query = computed(() => {
  const last = startOf(filter.to)
  return { actor: filter.actor || undefined, action: filter.action || undefined, from: startOf(filter.from), to: last && last + dayLength }
})
const fetchPage = (cursor?: string) => api.get(of.value === 'reads' ? '/audit' : '/audit/writes', { query: { ...query.value, cursor } })
const { data, problem, trace, busy, load } = useResource(() => fetchPage(), [of, () => JSON.stringify(query.value)])
const further = useFurther(data, (pages) => (nextOf(pages) ? fetchPage(nextOf(pages)) : undefined))
const rows = computed(() => further.pages.value.flatMap((p) => p.items))
const searchedTo = computed(() => further.pages.value[further.pages.value.length - 1]?.searched_to)

const { data: staff, problem: noStaff } = useResource(() => api.get('/audit/people'))
const people = computed<Choice[]>(() =>
  (staff.value?.items ?? []).map((p) => ({ value: p.id, text: p.name, hint: p.username, pinyin: p.username })),
)
const actions = computed<Choice[]>(() => {
  if (of.value === 'reads') {
    return reference.table('audit_action').map((o) => ({ value: o.code, text: optionText(o), pinyin: o.pinyin, initials: o.initials }))
  }
  // Kinds can give one step different titles, and the filter finds all of them.
  const titles = new Map<string, Set<string>>()
  for (const step of (reference.catalogue?.kinds ?? []).flatMap((k) => k.steps)) {
    titles.set(step.id, (titles.get(step.id) ?? new Set<string>()).add(say(step.title)))
  }
  return [...titles].map(([value, all]) => ({ value, text: [...all].slice(0, 3).join(' / '), also: [...all].join(' ') }))
})
const columns = computed<Column<AuditEntry>[]>(() => [
  { id: 'at', title: t('duty.when'), width: '140px', text: (e) => (e.at ? dateTime(e.at) : '') },
  { id: 'who', title: t('audit.who'), width: '20%' },
  { id: 'what', title: t('audit.what') },
  { id: 'result', title: t('admin.result'), width: '90px' },
  { id: 'address', title: t('audit.address'), text: (e) => e.address },
  { id: 'seq', title: t('audit.seq'), numeric: true, text: (e) => e.seq },
])
</script>

<template>
  <PageHead :hint="t('admin.auditHint')" about="administration#audit">
    <button type="button" class="btn" :disabled="busy" @click="load">{{ t('common.reload') }}</button>
  </PageHead>
  <ErasingList class="erasings" :tick="0" />
  <section class="card pile">
    <TabBar v-model="of" :tabs="tabs" :label="t('admin.audit')" />
    <div class="row filters noprint">
      <div class="choice">
        <ChoiceSelect id="audit-actor" v-model="filter.actor" :choices="people" :label="t('audit.who')" :placeholder="t('audit.anybody')" />
      </div>
      <div class="choice">
        <ChoiceSelect
          id="audit-action" v-model="filter.action" :choices="actions" :label="t('admin.action')" :placeholder="t('audit.anything')"
        />
      </div>
      <label class="field">{{ t('audit.from') }}<input v-model="filter.from" type="date" :max="filter.to"></label>
      <label class="field">{{ t('audit.to') }}<input v-model="filter.to" type="date" :min="filter.from"></label>
    </div>
    <p v-if="noStaff && data" class="error" role="alert">{{ noStaff }}</p>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="12" @retry="load" />
    <template v-else>
      <DataTable
        v-if="rows.length" :label="t('admin.audit')" :columns="columns" :rows="rows" :row-key="(e) => `${e.seq} ${e.at} ${e.object}`"
      >
        <template #who="{ row }">{{ row.actor_name }} <span class="soft small">{{ row.role }}</span></template>
        <template #what="{ row }">
          <span class="sentence">{{ row.sentence }}</span>
          <span v-if="row.reason" class="soft">{{ t('audit.because', { reason: row.reason }) }}</span>
        </template>
        <template #result="{ row }">
          <span v-if="['ok', 'applied', 'agreed'].includes(row.result)" class="soft">{{ row.result_title }}</span>
          <b v-else class="red">▲ {{ row.result_title }}</b>
        </template>
      </DataTable>
      <EmptyState v-else-if="!nextOf(further.pages.value)" :text="t('audit.none')" />
      <p v-if="further.problem.value" class="error" role="alert">{{ further.problem.value }}</p>
      <p v-if="nextOf(further.pages.value)" class="row more">
        <span v-if="searchedTo" class="soft">{{ t('audit.searchedTo', { time: dateTime(searchedTo) }) }}</span>
        <button type="button" class="btn" :disabled="further.busy.value" @click="further.more">{{ t('audit.older') }}</button>
      </p>
    </template>
  </section>
</template>

<style scoped>
.erasings { margin-bottom: var(--gap); }
.choice { width: 220px; }
.filters .field { grid-auto-flow: column; align-items: center; }
.filters .field input { padding: 3px 8px; }
.sentence { overflow-wrap: break-word; }
.more { justify-content: center; }
</style>
