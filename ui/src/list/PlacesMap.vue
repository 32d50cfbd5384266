<script setup lang="ts">
// Matters and the entries of registers at their real positions.
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { api } from '../shared/api'
import { useTask } from '../shared/resource'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import { TownMap, type Spot } from './layers'
import { t } from './words'

const props = defineProps<{ spots: Spot[]; town?: string }>()
const emit = defineEmits<{ pick: [id: string] }>()
const session = useSession()
const target = ref<HTMLElement>()
const { problem, run } = useTask()
let map: TownMap | undefined
onMounted(async () => {
  map = new TownMap(target.value!, (id) => emit('pick', id))
  const home = session.session?.box.organisation
  const town = props.town && props.town !== 'all' ? props.town : home
  const places = useReference().organisations.filter((o) => ['village', 'township'].includes(o.level) && o.parent === town && !o.closed)
  map.villages(places, null)
  map.show(props.spots)
  const outlines = session.runsDesk && town === home && await run(() => api.get('/wall/outlines')) as { features?: unknown[] } | undefined
  if (outlines && outlines.features?.length) map?.villages(places, outlines)
})
watch(() => props.spots, (spots) => map?.show(spots))
onBeforeUnmount(() => {
  map?.end()
  map = undefined
})
</script>

<template>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <div ref="target" class="map" role="group" :aria-label="t('map')" />
</template>

<style scoped>
.map { position: relative; height: calc(100vh - 240px); min-height: 380px; overflow: hidden; background: #f7f9fb; }
.map :deep(.ol-zoom) { position: absolute; top: 10px; left: 10px; display: grid; gap: 4px; }
.map :deep(.ol-zoom button) { width: 34px; height: 34px; font-size: 20px; }
.map :deep(.ol-attribution), .map :deep(.ol-rotate) { display: none; }
</style>
