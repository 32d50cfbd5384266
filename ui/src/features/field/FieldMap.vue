<script setup lang="ts">
// The township under a thumb: base map and outlines where the box has them, and the villages'
// centres. A pin that can be moved stays in the middle.
import Feature from 'ol/Feature'
import GeoJSON from 'ol/format/GeoJSON'
import { Point as Dot } from 'ol/geom'
import { defaults } from 'ol/interaction/defaults'
import VectorLayer from 'ol/layer/Vector'
import OLMap from 'ol/Map'
import { fromLonLat, toLonLat } from 'ol/proj'
import VectorSource from 'ol/source/Vector'
import View from 'ol/View'
import { Circle, Fill, Stroke, Style, Text } from 'ol/style'
import { onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { openGround } from '../../shared/ground'
import { useSession } from '../../shared/stores/session'
import { recall, recallThing, rememberThing } from '../../shared/offline/kept'
import type { Outlines, Point } from '../../shared/offline/place'
import { useVillages } from '../../shared/offline/position'
import { t } from '../../shared/offline/words'

const props = defineProps<{ pin?: Point; here?: Point; marks?: (Point & { name: string })[]; movable?: boolean }>()
const emit = defineEmits<{ move: [Point] }>()
const { villages, own } = useVillages()
const outlines = recall<Outlines | null>('outlines')
const grid = useSession().session?.grants[0]?.organisation
const target = ref<HTMLElement>()
const credit = ref('')
const spots = new VectorSource()
const at = (p: Partial<Point>) => fromLonLat([p.lng! / 1e6, p.lat! / 1e6])
const placed = villages.filter((v) => v.lng)
const view = new View({ center: at(props.pin ?? props.here ?? (own?.lng ? own : placed[0]) ?? { lng: 120e6, lat: 30e6 }), zoom: 14 })
const white = new Stroke({ color: '#fff', width: 3 })
const label = (text: string, offsetY: number) =>
  new Text({ text, offsetY, font: '600 15px sans-serif', fill: new Fill({ color: '#1b2530' }), stroke: white })
function spot(p: Partial<Point>, colour: string, radius: number, name = '') {
  const f = new Feature(new Dot(at(p)))
  f.setStyle(new Style({ image: new Circle({ radius, fill: new Fill({ color: colour }), stroke: white, declutterMode: 'none' }),
    text: label(name, radius > 5 ? -radius - 12 : 16) }))
  return f
}

const areas = outlines ? new GeoJSON().readFeatures(outlines, { featureProjection: 'EPSG:3857' }) : []
const areaStyle = (code: string) => new Style({
  fill: new Fill({ color: [own?.code, grid].includes(code) ? 'rgba(11, 74, 143, .14)' : 'transparent' }),
  stroke: new Stroke({ color: '#6d84a0', width: code === grid ? 3 : 1.5 }),
})
function draw() {
  spots.clear()
  spots.addFeatures([
    ...placed.map((v) => spot(v, '#6d84a0', 4, v.name)),
    ...(props.marks ?? []).map((m) => spot(m, '#8a5000', 9, m.name)),
    ...(props.here ? [spot(props.here, '#0b6bd6', 9, t('me'))] : []),
    ...(props.pin && !props.movable ? [spot(props.pin, '#a61d24', 12)] : []),
  ])
}

/** keptBytes reads the base map, and has what was seen once also without a signal. */
async function keptBytes(offset: number, length: number) {
  const key = `map/${offset}/${length}`
  const answer = await fetch('/api/v1/map/base', { headers: { Range: `bytes=${offset}-${offset + length - 1}` } }).catch(() => undefined)
  const data = answer?.ok ? await answer.arrayBuffer() : answer?.status === 404 ? undefined : await recallThing<ArrayBuffer>(key)
  if (!data) throw new Error('no base map')
  if (answer?.ok) void rememberThing(key, data)
  return { data }
}

let map: OLMap | undefined
let touched = false
onMounted(async () => {
  const land = new VectorLayer({ source: new VectorSource({ features: areas }), style: (f) => areaStyle(f.get('code')) })
  const interactions = defaults({ pinchRotate: false })
  const layers = [land, new VectorLayer({ source: spots, declutter: true })]
  map = new OLMap({ target: target.value, view, interactions, controls: [], layers })
  map.on('pointerdrag', () => { touched = true })
  map.on('moveend', () => {
    const [lng, lat] = toLonLat(view.getCenter()!).map((x) => Math.round(x * 1e6))
    if (touched && props.movable) emit('move', { lng, lat })
  })
  draw()
  const ground = await openGround({ getKey: () => 'base', getBytes: keptBytes }, 1).catch(() => undefined) // most boxes have none
  if (ground) map?.getLayers().insertAt(0, ground.layer)
  credit.value = ground?.credit ?? ''
})
onBeforeUnmount(() => {
  map?.dispose()
  map = undefined
})
watch(() => [props.pin, props.here, props.marks], () => {
  draw()
  if (props.movable && props.pin && !touched) view.setCenter(at(props.pin))
})
</script>

<template>
  <div class="map">
    <div ref="target" class="sheetless" role="img" :aria-label="t('map')" />
    <svg v-if="movable" class="pin" viewBox="0 0 24 36" aria-hidden="true">
      <path d="M12 35C9 26 1 20 1 12a11 11 0 0 1 22 0c0 8-8 14-11 23Z" fill="#a61d24" stroke="#fff" stroke-width="2" />
    </svg>
    <p class="zoom">
      <button type="button" class="btn" :aria-label="t('closer')" @click="view.adjustZoom(1)">＋</button>
      <button type="button" class="btn" :aria-label="t('farther')" @click="view.adjustZoom(-1)">－</button>
    </p>
    <small v-if="credit">{{ credit }}</small>
  </div>
</template>

<style scoped>
.map { position: relative; height: 56vh; overflow: hidden; border: 1px solid var(--line); border-radius: 8px; background: #eef2ea; }
.sheetless { height: 100%; touch-action: none; }
.pin { position: absolute; left: 50%; top: 50%; width: 30px; margin: -44px 0 0 -15px; pointer-events: none; }
.zoom { position: absolute; top: 8px; right: 8px; display: grid; gap: 6px; }
small { position: absolute; left: 0; bottom: 0; padding: 0 6px; background: var(--card); }
</style>
