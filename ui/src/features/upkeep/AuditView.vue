<script setup lang="ts">
// The chained audit in sentences, latest first. The box applies the filters.
import { computed, reactive, ref, watch } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import type { Column } from '../../kit/table'
import { api, download } from '../../shared/api'
import ErasingList from '../../shared/ErasingList.vue'
import { dateTime, fromInputTime, say } from '../../shared/i18n'
import { nextOf, useFurther, useResource, useTask } from '../../shared/resource'
import type { Choice } from '../../shared/choices'
import { optionText, useReference } from '../../shared/stores/reference'
import type { AuditEntry } from '../../shared/types'
import AuditWeek from './AuditWeek.vue'
import SyslogForm from './SyslogForm.vue'
import { t } from './words'

const dayLength = 24 * 3600_000
const reference = useReference()
/** Reads are who looked at what, and writes are the steps on every record. */
const of = ref('reads')
/** The county's box also has a copy of each township's reads. */
const box = ref('')
const { data: copies, problem: noCopies } = useResource(() => api.get('/audit/copies'))
const tabs = computed(() => [
  { id: 'reads', text: t('admin.reads') },
  ...(box.value ? [] : [{ id: 'writes', text: t('admin.writes') }, { id: 'syslog', text: t('syslog.title') }]),
])
const filter = reactive<{ actor?: string; action?: string; from: string; to: string; sought: string }>({ from: '', to: '', sought: '' })
/** Asking who searched for something is audited, so what is typed counts only once it is submitted. */
const typed = ref('')
watch(typed, (text) => { if (!text) filter.sought = '' }, { flush: 'sync' })
watch([of, box], () => {
  filter.action = undefined
  typed.value = ''
}, { flush: 'sync' })
watch(box, () => {
  of.value = 'reads'
  filter.actor = undefined
}, { flush: 'sync' })
const card = ref<HTMLElement>()
function seek() {
  filter.sought = typed.value.trim()
  card.value?.scrollIntoView()
}
function show(entries: { actor?: string; action?: string; from: string; to: string }) {
  of.value = 'reads'
  typed.value = ''
  Object.assign(filter, entries)
  card.value?.scrollIntoView()
}
const startOf = (day: string) => Math.max(fromInputTime(day && `${day}T00:00`) || 0, 0) || undefined
const query = computed(() => {
  const last = startOf(filter.to)
  return { actor: filter.actor || undefined, action: filter.action || undefined, from: startOf(filter.from), to: last && last + dayLength }
})
const whole = computed(() => ({ ...query.value, box: box.value, sought: filter.sought }))
const fetchPage = (cursor?: string) => of.value === 'writes'
  ? api.get('/audit/writes', { query: { ...query.value, cursor } })
  : api.post('/audit/search', { body: { ...whole.value, cursor } })
const { data, problem, trace, busy, load } = useResource(() => fetchPage(), [of, () => JSON.stringify(whole.value)])
const exporting = useTask()
const save = () => exporting.run(() => download('/audit/export', { query: whole.value, writes: of.value === 'writes' }))
const round = ref(0)
function reload() {
  round.value++
  return load()
}
const further = useFurther(data, (pages) => (nextOf(pages) ? fetchPage(nextOf(pages)) : undefined))
const rows = computed(() => further.pages.value.flatMap((p) => p.items))
const searchedTo = computed(() => further.pages.value[further.pages.value.length - 1]?.searched_to)

const { data: staff, problem: noStaff } = useResource(() => api.get('/audit/people', { query: { box: box.value || undefined } }), [box])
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
  <PageHead :hint="t('admin.auditHint')" about="inspection#the-audit-log">
    <label v-if="copies?.items.length" class="field inline">
      {{ t('audit.box') }}
      <select v-model="box">
        <option value="">{{ t('audit.own') }}</option>
        <option v-for="c in copies.items" :key="c.id" :value="c.id">
          {{ t(c.gone ? 'audit.copyGone' : 'audit.copy', { name: c.name, box: c.box }) }}
        </option>
      </select>
    </label>
    <button type="button" class="btn" :disabled="busy" @click="reload">{{ t('common.reload') }}</button>
  </PageHead>
  <p v-if="noCopies && data" class="error" role="alert">{{ noCopies }}</p>
  <ErasingList v-if="!box" class="above" :tick="0" />
  <AuditWeek :key="box" class="above" :box="box" :round="round" @show="show" />
  <section ref="card" class="card pile">
    <TabBar v-model="of" :tabs="tabs" :label="t('admin.audit')" />
    <div v-if="of !== 'syslog'" class="row filters noprint">
      <div class="choice">
        <ChoiceSelect id="audit-actor" v-model="filter.actor" :choices="people" :label="t('audit.who')" :placeholder="t('audit.anybody')" />
      </div>
      <div class="choice">
        <ChoiceSelect
          id="audit-action" v-model="filter.action" :choices="actions" :label="t('admin.action')" :placeholder="t('audit.anything')"
        />
      </div>
      <label class="field inline">{{ t('audit.from') }}<input v-model="filter.from" type="date" :max="filter.to"></label>
      <label class="field inline">{{ t('audit.to') }}<input v-model="filter.to" type="date" :min="filter.from"></label>
      <form v-if="of === 'reads' && !box" class="row" @submit.prevent="seek">
        <label class="field inline">
          <input
            v-model="typed" type="search" maxlength="100" autocomplete="off"
            :aria-label="t('audit.sought')" :placeholder="t('audit.sought')"
          >
        </label>
        <button type="submit" class="btn" :disabled="!typed.trim()">{{ t('audit.seek') }}</button>
      </form>
      <button type="button" class="btn" :disabled="exporting.busy.value" @click="save">{{ t('audit.export') }}</button>
    </div>
    <p v-if="exporting.problem.value" class="error" role="alert">{{ exporting.problem.value }}</p>
    <p v-if="noStaff && data" class="error" role="alert">{{ noStaff }}</p>
    <SyslogForm v-if="of === 'syslog'" />
    <LoadState v-else-if="!data" :problem="problem" :trace="trace" :rows="12" @retry="load" />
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
.above { margin-bottom: var(--gap); }
.choice { width: 160px; }
.inline { grid-auto-flow: column; align-items: center; }
.inline input, .inline select { min-width: 0; padding: 3px 8px; }
.sentence { overflow-wrap: break-word; }
.more { justify-content: center; }
</style>
