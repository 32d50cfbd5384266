<script setup lang="ts">
// Places by their imported outlines, or as plates at their positions. It is drawn as vectors, so a wall of any size costs the same.
import { computed, inject, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { lazy } from '../shared/pending'
import { bezelsOf, useBox } from './box'
import { geometry, size, unit } from './frame'
import { t } from './i18n'
import { feedKey } from './keys'
import { placed, type Rect } from './labels'
import type { Land, Point } from './land'
import MapMarks from './MapMarks.vue'
import type { Mark, Shown } from './marks'
import { markSign, nameSign, type Sign } from './signs'

const BaseMap = lazy(() => import('./BaseMap.vue'))
const props = defineProps<{ land: Land; places: Shown[]; marks: Mark[] }>()
const emit = defineEmits<{ pick: [string]; sorts: [string[]]; unnamed: [string[]] }>()
const { data } = inject(feedKey)!
const element = useTemplateRef<HTMLElement>('target')
const box = useBox(element)

const fit = computed(() => {
  const { x, y, width, height } = props.land.box
  const [wide, high] = (props.land.sort === 'outlines' ? [16, 16] : [130, 60]).map((rim) => rim * unit.value)
  const scale = Math.max(1e-6, Math.min((box.value.width - wide) / width, (box.value.height - high) / height))
  const centre: Point = [x + width / 2, y + height / 2]
  return { scale, centre, left: box.value.width / 2 - centre[0] * scale, top: box.value.height / 2 - centre[1] * scale }
})
const px = ([x, y]: Point): Point => [fit.value.left + x * fit.value.scale, fit.value.top + y * fit.value.scale]
const areas = computed(() => props.land.areas.map((area) => ({ ...area, ...props.places.find((p) => p.code === area.code)! })))
const spots = computed(() => areas.value.filter((a) => !a.path).map((a) => px(a.middle)))
/** grid has a line every two kilometres, so that bare positions show how far apart they lie. */
const grid = computed(() => {
  const { width, height } = box.value
  const step = (2 * fit.value.scale) / props.land.at.shrink
  if (props.land.sort !== 'positions' || step < 20 * unit.value) return undefined
  const lines = (length: number, line: (offset: number) => string) => Array.from({ length: length / step + 1 }, (_, i) => line(i * step))
  return { step, d: [...lines(width, (x) => `M${x},0V${height}`), ...lines(height, (y) => `M0,${height - y}H${width}`)].join('') }
})

function at({ lng, lat, village }: Omit<Mark, 'sort'>): Point | undefined {
  const point = lng ? props.land.at(lng, lat!) : props.land.areas.find((a) => a.code === village)?.middle
  return point && px(point)
}
/** ways begin in a village, or in the middle of the township. Their marker stands half way: the wall follows nobody. */
const ways = computed(() => {
  const to = at({ village: data.incident?.village })
  if (!to) return []
  return data.incident!.units.filter((u) => u.departed_at && !u.arrived_at && !u.done_at).flatMap((u, i) => {
    const from = u.from ? at({ village: u.from }) : px(fit.value.centre)
    if (!from || Math.hypot(to[0] - from[0], to[1] - from[1]) < 90 * unit.value) return []
    const bend = (i % 2 ? -1 : 1) * (0.15 + 0.1 * (i >> 1))
    const by = [(from[0] + to[0]) / 2 + (to[1] - from[1]) * bend, (from[1] + to[1]) / 2 - (to[0] - from[0]) * bend]
    return [{ d: `M${from}Q${by} ${to}`, site: [0, 1].map((n) => (from[n] + 2 * by[n] + to[n]) / 4) as Point }]
  })
})
/** located has every gauge, and one marker of each sort on a spot. */
const located = computed(() => [...new Map([
  ...ways.value.map(({ site }) => ({ mark: { sort: 'moving' } as Mark, site, exact: true })),
  ...props.marks.flatMap((mark) => {
    const site = at(mark)
    return site ? [{ mark, site, exact: !!mark.lng }] : []
  }),
].map((m, i) => [m.mark.reading ? i : `${m.mark.sort} ${m.site}`, m])).values()])
watch(() => [...new Set(located.value.map((m) => m.mark.sort))].join(), (sorts) => emit('sorts', sorts.split(',')), { immediate: true })
const dots = computed(() => located.value.filter((m) => m.exact && m.mark.reading)
  .map(({ site: [x, y], mark }) => ({ x, y, half: { x: 9 * unit.value, y: 9 * unit.value }, warns: mark.warns })))

const credit = ref('')
/** fixed is what labels keep off. It is measured once the credit is drawn. */
const fixed = shallowRef<Rect[]>([])
watch([box, size, geometry, credit], () => {
  const lines = [...element.value!.querySelectorAll<HTMLElement>('.credit')].map((line) => {
    const half = { x: line.offsetWidth / 2, y: line.offsetHeight / 2 }
    return { x: line.offsetLeft + half.x, y: line.offsetTop + half.y, half }
  })
  fixed.value = [...bezelsOf(element.value!), ...lines]
}, { flush: 'post' })

/** turn is the order in which signs choose: places in trouble and gauges that warn, urgent matters, other names, the rest.
 *  Plates would leave urgent matters no room, and finding it anew on the whole map is slow. */
const turn = (s: Sign) => (s.alarm && s.text ? 0 : s.alarm ? 1 : s.sort === 'name' ? 2 : 3)
const signs = computed(() => placed([
  ...areas.value.map((a) => nameSign(px(a.middle), a, !a.path)),
  ...located.value.map((m) => markSign(m.site, m.mark, m.exact)),
].sort((a, b) => turn(a) - turn(b)), { ...box.value, taken: [...fixed.value, ...dots.value] }))
watch(signs, (all) => {
  const left = areas.value.filter((a) => !a.path && !all.some((s) => s.code === a.code)).map((a) => a.code)
  const { clientWidth, clientHeight } = element.value!
  const measured = Math.abs(clientWidth - box.value.width) + Math.abs(clientHeight - box.value.height) < 2 // It may lag by a frame.
  if (measured && left.length) emit('unnamed', left)
}, { flush: 'post' })
</script>

<template>
  <div ref="target" class="land" :class="{ based: data.base_map }">
    <BaseMap
      v-if="data.base_map && box.width" :key="data.base_map" :version="data.base_map"
      :centre="land.at.metres(fit.centre)" :resolution="1000 / fit.scale" @credit="credit = $event"
    />
    <svg v-if="box.width" role="img" :aria-label="t('wall.map.title')">
      <path v-if="grid" class="grid" :d="grid.d" />
      <g :transform="`translate(${fit.left} ${fit.top}) scale(${fit.scale})`">
        <path
          v-for="a in areas.filter((x) => x.path)" :key="a.code" class="area" :class="a.look" :d="a.path" :fill="a.fill"
          @click="emit('pick', a.code)"
        />
        <path class="inner" :d="land.inner" />
      </g>
    </svg>
    <svg v-if="box.width" class="above">
      <circle v-for="([x, y], i) in spots" :key="i" class="spot" :cx="x" :cy="y" :r="5 * unit" />
      <path v-for="w in ways" :key="w.d" class="way" :d="w.d" />
      <circle v-for="(d, i) in dots" :key="i" class="site" :class="{ warns: d.warns }" :cx="d.x" :cy="d.y" :r="d.half.x" />
      <MapMarks :signs="signs" @pick="emit('pick', $event)" />
    </svg>
    <span v-if="data.base_map && credit" class="credit">{{ credit }}</span>
    <span v-else-if="grid" class="credit">{{ t('wall.map.distance') }} <i :style="{ width: `${grid.step}px` }" /></span>
  </div>
</template>
