<script setup lang="ts">
// What happened between two times: every emergency, alarm, call and report in one
// row, who opened it and on which picture was decided, to read, print and export.
import { computed, reactive, ref, watch } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import DataTable from '../../kit/DataTable.vue'
import LoadState from '../../kit/LoadState.vue'
import PrintButton from '../../kit/PrintButton.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import type { Choice } from '../../shared/choices'
import { dateTime, hourMinute } from '../../shared/i18n'
import { now } from '../../shared/live'
import { useResource } from '../../shared/resource'
import type { Field, Moment } from '../../shared/types'
import KnewPanel from './KnewPanel.vue'
import { t } from './words'

const night = 12 * 3600_000
const minute = 60_000
const asked = reactive<Record<string, unknown>>({
  from: Math.floor((now() - night) / minute) * minute,
  to: Math.ceil(now() / minute) * minute,
})
const grave = ref(false)
const one = ref<string>()
const time = (key: string, title: string): Field => ({ key, type: 'time', title: { zh: title, en: title } })
const read = computed(() => typeof asked.from === 'number' && typeof asked.to === 'number' && asked.from < asked.to)
const query = computed(() => ({
  from: asked.from as number, to: asked.to as number, grave: grave.value, ...(one.value && { record: one.value }),
}))
const search = computed(() => new URLSearchParams(Object.entries(query.value).map(([key, value]) => [key, `${value}`])).toString())
const { data, problem, trace, load } = useResource(
  async () => (read.value ? api.get('/duty/timeline', { query: query.value }) : null),
  [search],
)
const when = (m: Moment) => m.happened_at || m.at
const items = computed(() => data.value?.items.filter((m) => (m.grave || !grave.value) && (!one.value || m.record === one.value)) ?? [])
/** matters are those of the hours, what is grave first. They stay while one of them is chosen. */
const matters = ref<Choice[]>([])
watch(data, (timeline) => {
  if (one.value) return
  const all = new Map((timeline?.items ?? []).map((m) => [m.record, m]))
  matters.value = [...all.values()]
    .sort((a, b) => Number(b.grave) - Number(a.grave))
    .map((m) => ({ value: m.record, text: m.matter, hint: m.number }))
})
const long = 5 // minutes that somebody will be asked about
/** gap is how many minutes one matter lay before a moment. */
const gap = (i: number) => (one.value && i ? Math.floor((when(items.value[i]) - when(items.value[i - 1])) / minute) : 0)
const saw = (m: Moment) =>
  [t(m.saw_at ? 'night.saw' : 'night.unseen', { time: hourMinute(m.saw_at ?? 0) }), ...(m.people ?? []).map((p) => `${p.title} ${p.n}`)]
    .join(t('mark.comma'))
const file = (kind: string) => `/api/v1/duty/timeline/${kind}?${search.value}`
const rows = computed(() => items.value.map((m, i) => ({ ...m, line: i, gap: gap(i) })))
const columns = computed<Column<(typeof rows.value)[number]>[]>(() => [
  { id: 'when', title: t('duty.when'), width: '170px' },
  ...(one.value ? [{ id: 'gap', title: t('night.gap') }] : []),
  { id: 'matter', title: t('night.matter') },
  { id: 'what', title: t('night.what') },
])
</script>

<template>
  <KnewPanel />
  <section class="card">
    <div class="row">
      <h2>{{ t('night.title') }}</h2>
      <span class="soft small grow">{{ t('night.hint') }}</span>
      <PrintButton v-if="read" :href="file('paper')" />
      <a v-if="read" class="btn" :href="file('sheet')">{{ t('night.export') }}</a>
    </div>
    <form class="period" @submit.prevent>
      <FieldInput :field="time('from', t('night.from'))" path="from" :values="asked" :errors="{}" @change="(p, v) => { asked[p] = v }" />
      <FieldInput :field="time('to', t('night.to'))" path="to" :values="asked" :errors="{}" @change="(p, v) => { asked[p] = v }" />
      <ChoiceSelect v-model="one" class="one" :choices="matters" :label="t('night.one')" :placeholder="t('night.one')" />
      <label class="check"><input v-model="grave" type="checkbox">{{ t('night.grave') }}</label>
    </form>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="8" @retry="load" />
    <p v-else-if="!items.length" class="soft">{{ t('night.none') }}</p>
    <template v-else>
      <p v-if="data.more" class="note">{{ t('night.more') }}</p>
      <DataTable :label="t('night.title')" :columns="columns" :rows="rows" :row-key="(m) => `${m.line}`">
        <template #when="{ row: m }">
          <time>{{ dateTime(when(m)) }}</time>
          <span v-if="m.happened_at" class="soft small late">{{ t('record.written', { time: dateTime(m.at) }) }}</span>
        </template>
        <template #gap="{ row: m }">
          <b v-if="m.gap" class="num" :class="{ red: m.gap >= long }">{{ t('night.minutes', { n: m.gap }) }}</b>
        </template>
        <template #matter="{ row: m }">
          <RouterLink :to="`/r/${m.record}`">{{ m.matter }}</RouterLink> <span class="soft small">{{ m.place_name }}</span>
        </template>
        <template #what="{ row: m }">
          <component :is="m.opened ? 'span' : 'b'">{{ m.title }}</component> <span class="soft small">{{ m.by }} {{ m.office }}</span>
          <p v-if="m.text" class="wrap">{{ m.text }}</p>
          <p v-if="m.decided" class="soft small">{{ saw(m) }}</p>
        </template>
      </DataTable>
    </template>
  </section>
</template>

<style scoped>
.period { display: flex; flex-wrap: wrap; gap: 12px 16px; align-items: flex-end; margin-bottom: 12px; }
.late { display: block; }
.one { width: 260px; }
</style>
