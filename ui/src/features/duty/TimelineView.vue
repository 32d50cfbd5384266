<script setup lang="ts">
// What happened between two times: every emergency, alarm, call and report in one
// row, who opened it and on which picture was decided, to read, print and export.
import { computed, reactive, ref } from 'vue'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import FieldInput from '../../forms/FieldInput.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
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
const period = computed(() => ({ from: asked.from as number, to: asked.to as number }))
const { data, problem, trace, load } = useResource(
  async () => (read.value ? api.get('/duty/timeline', { query: period.value }) : null),
  [() => `${asked.from} ${asked.to}`],
)
const when = (m: Moment) => m.happened_at || m.at
const items = computed(() => data.value?.items.filter((m) => (m.grave || !grave.value) && (!one.value || m.record === one.value)) ?? [])
/** matters are those of the hours, what is grave first. */
const matters = computed(() => {
  const all = new Map((data.value?.items ?? []).map((m) => [m.record, m]))
  return [...all.values()]
    .sort((a, b) => Number(b.grave) - Number(a.grave))
    .map((m) => ({ value: m.record, text: m.matter, hint: m.number }))
})
const long = 5 // minutes that somebody will be asked about
/** gap is how many minutes one matter lay before a moment. */
const gap = (i: number) => (one.value && i ? Math.floor((when(items.value[i]) - when(items.value[i - 1])) / minute) : 0)
const saw = (m: Moment) =>
  [t(m.saw_at ? 'night.saw' : 'night.unseen', { time: hourMinute(m.saw_at ?? 0) }), ...(m.people ?? []).map((p) => `${p.title} ${p.n}`)]
    .join(t('mark.comma'))
const file = (kind: string) => {
  const { from, to } = period.value
  const query = { from: `${from}`, to: `${to}`, grave: `${grave.value}`, ...(one.value ? { record: one.value } : {}) }
  return `/api/v1/duty/timeline/${kind}?${new URLSearchParams(query)}`
}
</script>

<template>
  <PageHead :title="t('night.title')" :hint="t('night.hint')">
    <a v-if="read" :href="file('paper')" target="_blank" rel="noopener">{{ t('record.print') }}</a>
    <a v-if="read" :href="file('sheet')">{{ t('night.export') }}</a>
  </PageHead>
  <KnewPanel />
  <section class="card">
    <el-form label-position="top" class="period" @submit.prevent>
      <FieldInput :field="time('from', t('night.from'))" path="from" :values="asked" :errors="{}" @change="(p, v) => { asked[p] = v }" />
      <FieldInput :field="time('to', t('night.to'))" path="to" :values="asked" :errors="{}" @change="(p, v) => { asked[p] = v }" />
      <ChoiceSelect v-model="one" class="one" :choices="matters" :label="t('night.one')" :placeholder="t('night.one')" />
      <el-checkbox v-model="grave">{{ t('night.grave') }}</el-checkbox>
    </el-form>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="8" @retry="load" />
    <p v-else-if="!items.length" class="soft">{{ t('night.none') }}</p>
    <template v-else>
      <p v-if="data.more" class="note">{{ t('night.more') }}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{{ t('duty.when') }}</th>
            <th v-if="one" scope="col">{{ t('night.gap') }}</th>
            <th scope="col">{{ t('night.matter') }}</th>
            <th scope="col">{{ t('night.what') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(m, i) in items" :key="i">
            <td>
              <time>{{ dateTime(m.happened_at || m.at) }}</time>
              <span v-if="m.happened_at" class="soft small late">{{ t('record.written', { time: dateTime(m.at) }) }}</span>
            </td>
            <td v-if="one" :class="{ red: gap(i) >= long }"><b v-if="gap(i)" class="num">{{ t('night.minutes', { n: gap(i) }) }}</b></td>
            <td><RouterLink :to="`/r/${m.record}`">{{ m.matter }}</RouterLink> <span class="soft small">{{ m.place_name }}</span></td>
            <td>
              <component :is="m.opened ? 'span' : 'b'">{{ m.title }}</component> <span class="soft small">{{ m.by }} {{ m.office }}</span>
              <p v-if="m.text" class="wrap">{{ m.text }}</p>
              <p v-if="m.decided" class="soft small">{{ saw(m) }}</p>
            </td>
          </tr>
        </tbody>
      </table>
    </template>
  </section>
</template>

<style scoped>
.period { display: flex; flex-wrap: wrap; gap: 12px 16px; align-items: flex-end; margin-bottom: 12px; }
table { width: 100%; border-collapse: collapse; }
th { padding: 6px 8px; font-size: 13px; color: var(--soft); text-align: left; }
td { padding: 7px 8px; border-top: 1px solid var(--line); vertical-align: top; }
td:first-child { width: 170px; }
.late { display: block; }
.one { width: 260px; }
</style>
