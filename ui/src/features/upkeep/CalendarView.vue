<script setup lang="ts">
// The work calendar: yearly lists of days off and make-up working days,
// imported and shown month by month.
import { computed, ref, watch } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import FilePick from '../../forms/FilePick.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import { useBell } from '../../shared/stores/bell'
import { monthsOf, weekdays, type Day } from './calendar'
import { t } from './words'

const { data: calendar, problem, trace, load } = useResource(() => api.get('/calendar'))
const data = computed(() => calendar.value?.items)
const shipped = computed(() => calendar.value?.shipped?.join(t('mark.and')))
const { busy, problem: refused, run } = useTask()
const year = ref(0)
const done = ref('')
watch(data, (years) => {
  if (years?.length && !years.some((y) => y.year === year.value)) year.value = years[years.length - 1].year
})
const chosen = computed(() => data.value?.find((y) => y.year === year.value))
const months = computed(() => (chosen.value ? monthsOf(chosen.value.year, chosen.value.days) : []))
const lookOf = (d: Day) => [d.off ? 'off' : 'work', { special: d.special }]
const wordOf = (d: Day) => (d.special ? t(d.off ? 'calendar.off' : 'calendar.work') : '')

const add = (send: () => Promise<NonNullable<typeof calendar.value>>) => run(async () => {
  const known = new Set(data.value?.map((y) => y.year))
  calendar.value = await send()
  const { items } = calendar.value
  year.value = items.find((y) => !known.has(y.year))?.year ?? year.value
  done.value = t('admin.calendarDone', { n: items.length })
  await useBell().loadAlarms() // one of them asked for it
})
const bring = ([f]: File[]) => add(() => api.post('/calendar', { file: { data: f, type: 'application/json' } }))
const adopt = () => add(() => api.post('/calendar/shipped'))
</script>

<template>
  <PageHead :hint="t('admin.calendarHint')">
    <FilePick primary accept=".json,.txt" :disabled="busy" :text="t('admin.importYear')" @pick="bring" />
  </PageHead>
  <p v-if="refused" class="error" role="alert">{{ refused }}</p>
  <p v-if="done" class="note" role="status">✓ {{ done }}</p>
  <p v-if="shipped" class="note row">
    {{ t('admin.shippedYears', { years: shipped }) }}
    <button type="button" class="btn main" :disabled="busy" @click="adopt">{{ t('admin.adoptYears') }}</button>
  </p>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="10" @retry="load" /></div>
  <EmptyState v-else-if="!data.length" class="card" :text="t('admin.noYears')" />
  <section v-else class="card">
    <div class="row head">
      <TabBar
        :model-value="`${year}`" :tabs="data.map((y) => ({ id: `${y.year}`, text: `${y.year}` }))" :label="t('admin.calendar')"
        @update:model-value="year = Number($event)"
      />
      <template v-if="chosen">
        <span>{{ t('admin.off') }} <b class="num">{{ chosen.off }}</b></span>
        <span>{{ t('admin.work') }} <b class="num">{{ chosen.work }}</b></span>
        <template v-for="p in chosen.papers" :key="p">
          <a v-if="/^https?:/i.test(p)" :href="p" rel="noopener noreferrer" target="_blank" class="small wrap">{{ p }}</a>
          <span v-else class="small wrap">{{ p }}</span>
        </template>
      </template>
    </div>
    <div class="months">
      <table v-for="m in months" :key="m.month">
        <caption>{{ t('calendar.month', { n: m.month }) }}</caption>
        <thead>
          <tr><th v-for="w in weekdays" :key="w" scope="col">{{ t(`weekday.${w}`) }}</th></tr>
        </thead>
        <tbody>
          <tr v-for="(week, i) in m.weeks" :key="i">
            <td v-for="(d, j) in week" :key="j" :class="d && lookOf(d)" :title="d?.name">
              <template v-if="d">{{ d.day }}<small>{{ wordOf(d) }}</small></template>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </section>
</template>

<style scoped>
.head { margin-bottom: 14px; gap: 18px; }
.months { display: grid; grid-template-columns: repeat(auto-fill, minmax(290px, 1fr)); gap: 20px; align-items: start; }
table { border-collapse: collapse; width: 100%; table-layout: fixed; }
caption { padding-bottom: 4px; font-weight: 600; text-align: left; }
th { font-weight: 400; font-size: 12px; color: var(--soft); }
td { position: relative; height: 36px; text-align: center; font-variant-numeric: tabular-nums; }
td small { display: block; font-size: 11px; line-height: 1; }
td.off { color: var(--soft); background: var(--inset); }
td.off.special { color: var(--red); background: var(--red-pale); font-weight: 600; }
td.work.special { color: var(--blue); background: var(--brand-pale); font-weight: 600; }
.note, .error { margin-bottom: 12px; }
</style>
