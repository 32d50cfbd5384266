<script setup lang="ts">
// The whole list as a map: counted by village on tiles, or at real positions together with the registers that have places.
import { computed, ref, watch } from 'vue'
import { api } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { heat, shades } from '../shared/heat'
import { lazy } from '../shared/pending'
import { useResource, useTask } from '../shared/resource'
import RowList from '../shared/RowList.vue'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import type { Row } from '../shared/types'
import { isLoaded } from './columns'
import type { Spot } from './layers'
import { t } from './words'

const PlacesMap = lazy(() => import('./PlacesMap.vue'))
const props = defineProps<{
  places: Schemas['ListPlace'][]; rows: Row[]; ensure: (ids: string[]) => Promise<void>; town?: string; layer?: string
}>()
const emit = defineEmits<{ narrow: [by: 'village' | 'town', code: string] }>()
const reference = useReference()
const by = computed(() => (props.town === 'all' ? 'town' : 'village'))

function groups(keyOf: (place: Schemas['ListPlace']) => string | undefined) {
  const all = new Map<string | undefined, Schemas['ListPlace'][]>()
  for (const place of props.places) {
    if (!all.get(keyOf(place))?.push(place)) all.set(keyOf(place), [place])
  }
  return all
}
const areas = computed(() => {
  const there = groups((place) => place[by.value])
  const parent = by.value === 'village' && props.town ? props.town : useSession().session?.box.organisation
  const level = by.value === 'town' ? 'township' : 'village'
  return reference.organisations.filter((o) => there.has(o.code) || (o.level === level && o.parent === parent && !o.closed)).map((o) => {
    const matters = there.get(o.code) ?? []
    return { code: o.code, name: o.name, n: matters.length, late: matters.filter((m) => m.late).length }
  })
})
const ranked = computed(() => areas.value.filter((a) => a.n).sort((a, b) => b.n - a.n))

const colours = ['#0b4f8a', '#1b7f5c', '#8a4b08', '#6b3fa0', '#9b1c4a', '#2f6f7e', '#5b5f0a', '#4a4a8c']
const registers = useResource(() => api.get('/registers'))
const layers = computed(() => (registers.data.value?.items ?? []).filter((r) => r.places)
  .map((r, i) => ({ ...r, colour: colours[i % colours.length], letter: r.title[0] })))
const on = ref<string[]>(props.layer ? [props.layer] : [])
const real = ref(false)
const entries = ref<Record<string, Schemas['RegisterPlace'][]>>({})
const { problem, run } = useTask()
const lacking = () => on.value.find((id) => !entries.value[id])
watch(on, () => run(async () => {
  real.value ||= on.value.length > 0
  for (let id = lacking(); id; id = lacking()) entries.value[id] = (await api.get('/registers/places', { query: { register: id } })).items
}), { immediate: true })
const shown = computed(() => layers.value.filter((l) => on.value.includes(l.id))
  .flatMap((l) => (entries.value[l.id] ?? []).map((entry) => ({ ...entry, colour: l.colour, letter: l.letter }))))
const piles = computed(() => groups((place) => (place.lng ? `${place.lng},${place.lat}` : undefined)))
const spots = computed<Spot[]>(() => [
  ...[...piles.value].filter(([id]) => id).map(([id, all]) => ({
    id: id!, lng: all[0].lng!, lat: all[0].lat!, title: '', letter: String(all.length),
    colour: all.some((m) => m.late) ? '#b3261e' : '#52606d',
  })),
  ...shown.value,
])
const placed = computed(() =>
  (real.value ? props.places.filter((p) => p.lng).length : areas.value.reduce((sum, area) => sum + area.n, 0)))

const mostPicked = 50
const picked = ref('')
const entry = computed(() => shown.value.find((e) => e.id === picked.value))
const pile = computed(() => piles.value.get(picked.value)?.map((place) => place.id) ?? [])
watch(pile, (ids) => run(() => props.ensure(ids.slice(0, mostPicked))))
const pickedRows = computed(() => {
  const ids = new Set(pile.value.slice(0, mostPicked))
  return props.rows.filter((row) => ids.has(row.id) && isLoaded(row))
})
</script>

<template>
  <div class="both">
    <div>
      <p class="row">
        <span class="chips">
          <button type="button" class="btn small" :aria-pressed="!real" @click="real = false">{{ t('map.areas') }}</button>
          <button type="button" class="btn small" :aria-pressed="real" @click="real = true">{{ t('map.real') }}</button>
        </span>
        <span class="small placed">{{ t('map.placed', { n: placed }) }}</span>
        <span v-if="placed < places.length" class="small soft">{{ t('map.unplaced', { n: places.length - placed }) }}</span>
        <span v-if="!real" class="soft small">
          <i v-for="s in shades.slice(1)" :key="s" :style="{ background: s }" /> {{ t('map.legend') }}
        </span>
      </p>
      <PlacesMap v-if="real" :spots="spots" :town="town" @pick="picked = $event" />
      <div v-else class="tiles">
        <button
          v-for="a in areas" :key="a.code" type="button" class="bare" :class="{ idle: !a.n }" :style="a.n ? heat(a.n, ranked[0].n) : {}"
          @click="emit('narrow', by, a.code)"
        >
          {{ a.name }} <b class="num">{{ a.n }}{{ a.late ? ` ▲${a.late}` : '' }}</b>
        </button>
      </div>
    </div>
    <section class="pile side" :aria-label="t('map.side')">
      <p v-if="problem || registers.problem.value" class="error" role="alert">{{ problem || registers.problem.value }}</p>
      <div v-if="real && entry" class="note" role="status">
        <p><RouterLink :to="`/r/${entry.id}`"><b>{{ entry.title }}</b></RouterLink></p>
        <p class="soft small wrap">{{ entry.register }} · {{ entry.hint }}</p>
        <p v-if="entry.phone"><a class="num" :href="`tel:${entry.phone}`">☎ {{ entry.phone }}</a></p>
      </div>
      <div v-else-if="real && pile.length">
        <p class="soft small">{{ t('map.here', { n: pile.length, shown: pickedRows.length }) }}</p>
        <RowList :rows="pickedRows" :href="(row) => `/app/r/${row.id}`" empty="" />
      </div>
      <div v-if="layers.length">
        <h2>{{ t('map.layers') }}</h2>
        <label v-for="l in layers" :key="l.id" class="line">
          <input v-model="on" type="checkbox" :value="l.id">
          <span class="letter" :style="{ background: l.colour }" aria-hidden="true">{{ l.letter }}</span>
          <span class="grow">{{ l.title }}</span><span class="num soft">{{ l.entries }}</span>
        </label>
        <button
          v-for="e in shown" :key="e.id" type="button" class="bare line" :aria-pressed="e.id === picked"
          @click="picked = e.id; real = true"
        >
          {{ e.letter }} {{ e.title }}
        </button>
      </div>
      <div v-if="ranked.length" class="areas">
        <h2>{{ t(`filter.${by}`) }}</h2>
        <button v-for="a in ranked" :key="a.code" type="button" class="bare line" @click="emit('narrow', by, a.code)">
          <span class="grow">{{ a.name }}</span>
          <span v-if="a.late" class="red small">▲ {{ t('clock.overdue') }} {{ a.late }}</span><b class="num">{{ a.n }}</b>
        </button>
      </div>
    </section>
  </div>
</template>

<style scoped>
.both { display: grid; grid-template-columns: minmax(0, 1fr) 280px; gap: var(--gap); align-items: start; }
.both > div > .row { margin-bottom: 6px; }
.tiles { display: grid; grid-template-columns: repeat(auto-fill, minmax(116px, 1fr)); gap: 6px; }
.tiles button { display: grid; place-content: center; min-height: 84px; padding: 4px; border-radius: 6px; text-align: center; }
.tiles b { font-size: 20px; }
.tiles .idle { background: var(--brand-pale); color: var(--soft); }
i { display: inline-block; width: 14px; height: 10px; }
.side { max-height: calc(100vh - 205px); min-height: 240px; overflow: auto; font-size: 14px; }
h2 { color: var(--soft); font-size: 13px; }
.line { display: flex; gap: 8px; align-items: center; width: 100%; min-height: 28px; padding: 0 4px; }
.letter { width: 22px; border-radius: 11px; color: #fff; line-height: 22px; text-align: center; }
@media (max-width: 1000px) {
  .both { grid-template-columns: minmax(0, 1fr); }
}
</style>
