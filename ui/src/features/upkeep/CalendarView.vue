<script setup lang="ts">
// The work calendar. Clicked days and a pasted notice make a draft of the year, which counts once it is saved.
import { computed, reactive, ref, watch } from 'vue'
import { onBeforeRouteLeave, useRoute } from 'vue-router'
import FilePick from '../../forms/FilePick.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import { api, type Answer } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { useResource, useTask } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { fileOf, toggled, type Draft } from './calendar'
import CalendarMonths from './CalendarMonths.vue'
import NoticeDialog from './NoticeDialog.vue'
import { t } from './words'

const route = useRoute()
const { data: calendar, problem, trace, load } = useResource(read)
const shipped = computed(() => calendar.value?.shipped?.join(t('mark.and')))
const { busy, problem: refused, run } = useTask()
const drafts = reactive(new Map<number, Draft>())
const done = ref(false)
const pasting = ref(false)
const notice = ref('')

const all = computed(() => [...calendar.value?.items ?? [], ...calendar.value?.assumed ?? []])
const years = computed(() => [...new Set([...all.value.map((y) => y.year), ...drafts.keys()])].sort())
const picked = ref(0)
watch(() => route.query.year, (asked) => { picked.value = Number(asked) }, { immediate: true })
const latest = computed(() => calendar.value?.items.slice(-1)[0]?.year ?? years.value[0])
const year = computed(() => (years.value.includes(picked.value) ? picked.value : latest.value))
const entered = (n: number) => calendar.value?.items.find((y) => y.year === n)
const saved = computed(() => all.value.find((y) => y.year === year.value))
const shown = computed<Draft>(() => drafts.get(year.value) ?? { year: year.value, days: [], papers: [], doubts: [], ...saved.value })
const count = (kind: string) => shown.value.days.filter((line) => line.split(' ')[1] === kind).length
const tabs = computed(() => years.value.map((n) => ({ id: `${n}`, text: drafts.has(n) ? t('calendar.unsaved', { year: n }) : `${n}` })))

// The days of every year, as drafted or else as saved. A draft takes over the days that somebody else has changed meanwhile.
const daysOf = (list: { year: number; days: string[] }[]) => Object.fromEntries(list.map((y) => [y.year, y.days]))
const days = computed({
  get: () => daysOf([...all.value, ...drafts.values()]),
  set: (to) => drafts.forEach((draft) => { draft.days = [...to[draft.year]].sort() }),
})
const basis = useBasis(days, async (version) => {
  calendar.value = await api.get('/calendar', { version })
  return daysOf(all.value)
})

function read(): Promise<Answer<'/calendar', 'get'>> {
  return api.get('/calendar', { version: basis.version })
}

function propose(draft: Draft) {
  drafts.set(draft.year, draft)
  picked.value = draft.year
  done.value = pasting.value = false
}
const toggle = (date: string) => propose({ ...shown.value, days: toggled(shown.value.days, date, saved.value?.days ?? []) })
onBeforeRouteLeave(() => !drafts.size || window.confirm(t('calendar.leave')))

const change = (send: () => Promise<NonNullable<typeof calendar.value>>) => run(async () => {
  done.value = false
  const after = await send()
  picked.value = after.items.find((y) => !entered(y.year))?.year ?? year.value
  calendar.value = after
  done.value = true
  useWorkbench().tick++ // The inbox may have asked for this year.
})
function post(data: File) {
  basis.base.value = daysOf(all.value)
  return basis.save((version) => api.post('/calendar', { file: { data, type: 'application/json' }, version }))
}
const bring = ([file]: File[]) => change(() => post(file))
const adopt = () => change(() => api.post('/calendar/shipped'))
async function save() {
  const draft = shown.value
  await change(() => post(new File([fileOf(draft)], `${draft.year}.json`)))
  if (done.value) drafts.delete(draft.year)
}
</script>

<template>
  <PageHead :hint="saved?.kept_by ? t('calendar.keptBy', { name: saved.kept_by }) : t('admin.calendarHint')">
    <template v-if="calendar && !saved?.kept_by">
      <FilePick accept=".json,.txt" :disabled="busy" :text="t('admin.importYear')" @pick="bring" />
      <button type="button" class="btn main" @click="pasting = true">{{ t('calendar.paste') }}</button>
    </template>
  </PageHead>
  <p v-if="shipped" class="note row">
    {{ t('admin.shippedYears', { years: shipped }) }}
    <button type="button" class="btn main" :disabled="busy" @click="adopt">{{ t('admin.adoptYears') }}</button>
  </p>
  <div v-if="!calendar" class="card"><LoadState :problem="problem" :trace="trace" :rows="10" @retry="load" /></div>
  <section v-else class="card">
    <div class="row head">
      <TabBar :model-value="`${year}`" :tabs="tabs" :label="t('admin.calendar')" @update:model-value="picked = Number($event)" />
      <span>{{ t('admin.off') }} <b class="num">{{ count('off') }}</b></span>
      <span>{{ t('admin.work') }} <b class="num">{{ count('work') }}</b></span>
      <template v-for="p in shown.papers" :key="p">
        <a v-if="/^https?:/i.test(p)" :href="p" rel="noopener noreferrer" target="_blank" class="small wrap">{{ p }}</a>
        <span v-else class="small wrap">{{ p }}</span>
      </template>
    </div>
    <p v-if="!entered(year)" class="note">{{ t('calendar.assumed', { year }) }}</p>
    <p v-for="doubt in shown.doubts" :key="doubt" class="error wrap" role="alert">▲ {{ doubt }}</p>
    <CalendarMonths
      :key="year" :year="year" :lines="shown.days" :saved="saved?.days ?? []" :next="entered(year + 1)?.days ?? []"
      :readonly="busy || !!saved?.kept_by" @toggle="toggle"
    />
    <footer v-if="drafts.has(year) || refused || done" class="row">
      <template v-if="drafts.has(year)">
        <button type="button" class="btn main" :disabled="busy" @click="save">{{ t('calendar.save') }}</button>
        <button type="button" class="btn" :disabled="busy" @click="drafts.delete(year)">{{ t('calendar.discard') }}</button>
        <span class="soft">{{ t('calendar.check') }}</span>
      </template>
      <span v-else-if="done" class="green" role="status">✓ {{ t('admin.calendarDone') }}</span>
      <span v-if="refused" class="error" role="alert">{{ refused }}</span>
    </footer>
  </section>
  <NoticeDialog v-if="pasting" v-model="notice" :year="year" @read="propose" @close="pasting = false" />
</template>

<style scoped>
.head { margin-bottom: 14px; gap: 18px; }
p.note, p.error { margin-bottom: 12px; }
footer { position: sticky; bottom: 0; padding: 10px 0; border-top: 1px solid var(--line); background: var(--card); }
</style>
