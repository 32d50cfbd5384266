<script setup lang="ts">
// Where things are: villages and open matters, and each register with a place as
// a layer. What is pressed says what it is and whom to call.
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import { TownMap, type Spot } from './layers'
import { t } from './words'

type Place = components['schemas']['RegisterPlace']

const colours = ['#0b4f8a', '#1b7f5c', '#8a4b08', '#6b3fa0', '#9b1c4a', '#2f6f7e', '#5b5f0a', '#4a4a8c']
const matters = '#b3261e'
const reference = useReference()
const session = useSession()
const workbench = useWorkbench()
const registers = useResource(() => api.get('/registers'))
const layers = computed(() => (registers.data.value?.items ?? []).filter((r) => r.places).map((r, i) => ({
  ...r, colour: colours[i % colours.length], letter: r.title[0],
})))
const on = ref<string[]>([])
const open = ref(true)
const places = ref<Record<string, Place[]>>({})
const picked = ref('')
/** live are the open matters that the wall shows, where one runs the desk. */
const { data: wall } = useResource(async () => (session.runsDesk ? api.get('/wall/snapshot') : null), [() => workbench.tick])

const { problem, run } = useTask()
const lacking = () => on.value.find((id) => !places.value[id])
watch(on, () => run(async () => {
  // Another layer may be switched on while one comes.
  for (let id = lacking(); id; id = lacking())
    places.value[id] = (await api.get('/registers/places', { query: { register: id } })).items
}))
const shown = computed(() => layers.value.filter((l) => on.value.includes(l.id)).flatMap((l) =>
  (places.value[l.id] ?? []).map((p) => ({ ...p, colour: l.colour, letter: l.letter }))))
const live = computed(() => (open.value ? (wall.value?.live ?? []).filter((e) => e.lng && e.lat) : []))
const spots = computed<Spot[]>(() => [
  ...live.value.map((e) => ({ id: e.id, lng: e.lng!, lat: e.lat!, title: e.type_text, colour: matters, letter: '' })),
  ...shown.value,
])
const place = computed(() => shown.value.find((p) => p.id === picked.value))
const event = computed(() => live.value.find((e) => e.id === picked.value))

const target = ref<HTMLElement>()
let map: TownMap | undefined
onMounted(async () => {
  map = new TownMap(target.value!, (id) => { picked.value = id })
  const outlines = session.runsDesk ? await api.get('/wall/outlines').catch(() => null) : null
  const home = session.session?.box.organisation
  const villages = reference.organisations.filter((o) => o.level === 'village' && o.parent === home && !o.closed)
  map?.villages(villages, outlines as object | null)
  map?.show(spots.value)
})
watch(spots, (list) => map?.show(list))
onBeforeUnmount(() => {
  map?.end()
  map = undefined
})
</script>

<template>
  <PageHead />
  <div class="both">
    <section class="card side">
      <h2>{{ t('layers') }}</h2>
      <el-checkbox v-if="session.runsDesk" v-model="open">
        <span class="mark" :style="{ color: matters }">▲</span> {{ t('matters') }}
        <span class="num soft">{{ wall?.live.length }}</span>
      </el-checkbox>
      <el-checkbox-group v-model="on">
        <el-checkbox v-for="l in layers" :key="l.id" :value="l.id">
          <span class="mark letter" :style="{ background: l.colour }">{{ l.letter }}</span> {{ l.title }}
          <span class="num soft">{{ l.entries }}</span>
        </el-checkbox>
      </el-checkbox-group>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <div v-if="place" class="note" role="status">
        <p><RouterLink :to="`/r/${place.id}`"><b>{{ place.title }}</b></RouterLink></p>
        <p class="soft small wrap">{{ place.register }} · {{ place.hint }}</p>
        <p v-if="place.phone"><a class="num" :href="`tel:${place.phone}`">☎ {{ place.phone }}</a></p>
      </div>
      <div v-else-if="event" class="note" role="status">
        <p><RouterLink :to="`/r/${event.id}`"><b>{{ event.type_text || event.kind_title }}</b></RouterLink></p>
        <p class="soft small">{{ event.village_name }} · {{ event.state_title }}</p>
      </div>
      <p v-else class="soft small">{{ t('mapHint') }}</p>
      <ul v-if="shown.length" class="list">
        <li v-for="p in shown" :key="p.id">
          <button type="button" class="btn link" :aria-pressed="p.id === picked" @click="picked = p.id">
            {{ p.letter }} {{ p.title }}
          </button>
        </li>
      </ul>
    </section>
    <div ref="target" class="card map" role="img" :aria-label="t('map')" />
  </div>
</template>

<style scoped>
.both { display: grid; grid-template-columns: 300px minmax(0, 1fr); gap: var(--gap); align-items: start; }
.map { height: calc(100vh - 190px); min-height: 420px; padding: 0; overflow: hidden; background: #f7f9fb; }
.side { display: grid; gap: 10px; }
.side :deep(.el-checkbox) { display: flex; height: 32px; margin: 0; }
.mark { display: inline-block; width: 22px; text-align: center; }
.letter { border-radius: 11px; color: #fff; line-height: 22px; }
.list { max-height: 34vh; padding: 0; margin: 0; overflow: auto; list-style: none; }
.list .btn { padding: 4px 0; text-align: left; }
.list [aria-pressed=true] { font-weight: 600; }
.map :deep(.ol-zoom) { position: absolute; top: 10px; left: 10px; display: grid; gap: 4px; }
.map :deep(.ol-zoom button) { width: 34px; height: 34px; font-size: 20px; }
.map :deep(.ol-attribution), .map :deep(.ol-rotate) { display: none; }
@media (max-width: 1000px) {
  .both { grid-template-columns: minmax(0, 1fr); }
}
</style>
