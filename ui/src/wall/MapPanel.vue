<script setup lang="ts">
// The places, coloured by their matters. The map claims only what it knows: places with an outline or a position are drawn
// there, and the others are tiles. A press tells of a place.
import { computed, inject, ref, useTemplateRef, watch } from 'vue'
import { serverNow } from '../shared/live'
import { useBox } from './box'
import type { Section } from './feed'
import { unit } from './frame'
import { t } from './i18n'
import { feedKey } from './keys'
import { short } from './labels'
import { landOf, type Outlines, type Site } from './land'
import MapGauges from './MapGauges.vue'
import MapLand from './MapLand.vue'
import MapTiles from './MapTiles.vue'
import { glyphs, type Mark, type Shown } from './marks'
import { classOf, scaleOf, shades } from './palette'
import { when } from './text'
import WallPanel from './WallPanel.vue'

const props = defineProps<{ section: Section; page: string }>()
const emit = defineEmits<{ open: [string] }>()
const { data, outlines } = inject(feedKey)!
const box = useBox(useTemplateRef('target'))

const county = computed(() => data.places!.some((p) => p.level === 'township'))
/** yearly: the page is about twelve months of work, so places show what was closed there. */
const yearly = computed(() => props.page === 'profile')
const counts = computed(() => (yearly.value ? data.outlook?.year?.closed ?? {} : props.section.open))
const counted = computed(() => data.places!.some((p) => counts.value[p.code]))
const scale = computed(() => scaleOf(county.value, yearly.value))
const title = computed(() =>
  t(`wall.map.${county.value ? 'towns' : 'villages'}.${counted.value ? (yearly.value ? 'closed' : 'open') : 'all'}`))

const grave = computed(() => new Set([
  ...(data.running ?? []).map((r) => r.place), ...(data.alarms ?? []).filter((a) => a.level === 1).map((a) => a.village),
]))
const places = computed(() => data.places!.map((p): Shown => {
  const n = counts.value[p.code] ?? 0
  const shade = classOf(n, scale.value)
  const cut = p.level === 'township' && p.reach === 'silent'
  const look = grave.value.has(p.code) ? 'grave' : cut ? 'silent' : p.reach === 'none' ? 'none' : shade === shades.length - 1 ? 'most' : ''
  const figure = cut ? `▲ ${p.as_of ? when(p.as_of, serverNow.value) : ''}` : look === 'none' ? '—' : counted.value ? String(n) : ''
  return { code: p.code, name: county.value || !counted.value ? p.name : short(p.name), n, look, fill: shades[shade], figure }
}))
/** marks has shelters and cameras only on the pages about an emergency. */
const marks = computed((): Mark[] => [
  ...(data.live ?? []).filter((e) => e.in_hand && e.urgency === 'urgent').map((e) => ({ ...e, sort: 'urgent' })),
  ...(data.outlook?.marks ?? []).filter((m) => ['incident', 'duty'].includes(props.page) || m.sort === 'gauge'),
])

const sitesText = computed(() => JSON.stringify(data.places!.map(({ code, lng, lat }) => ({ code, lng, lat }))))
const known = computed(() => landOf(JSON.parse(sitesText.value) as Site[], // the same while only figures change
  data.of === data.box?.organisation ? (outlines.value as Outlines | null) : null, !!data.base_map))
/** unnamed are places whose position left no room for their name at this size. They become tiles. */
const unnamed = ref<string[]>([])
watch([known, () => Math.round(box.value.width), () => Math.round(box.value.height), unit], () => { unnamed.value = [] })
/** land needs a ground, except in an emergency: there it matters what lies near, and bare positions tell that. */
const land = computed(() => {
  const all = known.value
  if (all?.sort === 'positions') return props.page === 'incident' && !unnamed.value.length ? all : undefined
  return all && { ...all, areas: all.areas.filter((a) => !unnamed.value.includes(a.code)) }
})
const isDrawn = (code?: string) => !!land.value?.areas.some((a) => a.code === code)
const tiles = computed(() => places.value.filter((p) => !isDrawn(p.code)))
const tileMarks = computed(() => marks.value.filter((m) => !land.value || (!m.lng && !isDrawn(m.village))))
const gauges = computed(() => tileMarks.value.filter((m) => m.reading))
const room = computed(() => ({ width: box.value.width / unit.value, height: box.value.height / unit.value }))
/** below is the height of the tiles below a map, in px. */
const below = computed(() =>
  Math.min(room.value.height / 2, 84 * Math.ceil(tiles.value.length / Math.max(1, Math.floor(room.value.width / 150)))) * unit.value)
const onMap = ref<string[]>([])
const sorts = computed(() => Object.keys(glyphs).filter((sort) =>
  (land.value && onMap.value.includes(sort))
  || tileMarks.value.some((m) => m.sort === sort && tiles.value.some((p) => p.code === m.village))))

const picked = ref('')
const place = computed(() => data.places!.find((p) => p.code === picked.value))
const kinds = computed(() => data.sections!.slice(1).filter((s) => s.open[picked.value]))
/** pick opens a township, and tells of a village. */
function pick(code: string) {
  const p = data.places!.find((x) => x.code === code)
  if (p?.level !== 'township') picked.value = picked.value === code ? '' : code
  else if (p.reach !== 'none') emit('open', code)
}
</script>

<template>
  <WallPanel :title="title" class="mapping">
    <template #aside>
      <span v-if="places.some((p) => p.look === 'grave')"><i class="key grave" /> {{ t('wall.map.grave') }}</span>
      <span v-for="sort in sorts" :key="sort">
        <svg viewBox="-13 -13 26 26" aria-hidden="true"><path class="mark" :class="sort" :d="`M0,0${glyphs[sort]}`" /></svg>
        {{ t(`wall.mark.${sort}`) }}
      </span>
      <span v-if="counted" class="scale">
        <template v-for="(from, i) in scale" :key="from"><i class="key" :style="{ background: shades[i + 1] }" />{{ from }}+</template>
      </span>
    </template>
    <div ref="target" class="map" :data-map="land?.sort ?? 'tiles'">
      <MapLand
        v-if="land" :land="land" :places="places" :marks="marks" @pick="pick" @sorts="onMap = $event"
        @unnamed="unnamed = [...unnamed, ...$event]"
      />
      <MapTiles v-if="!land || below" :places="tiles" :marks="tileMarks" :style="land && { flex: `0 0 ${below}px` }" @pick="pick" />
      <MapGauges v-if="gauges.length" :gauges="gauges" :room="room" />
    </div>
    <aside v-if="place" class="picked">
      <h3>{{ place.name }}</h3>
      <p>{{ t('wall.figures.reported') }} <b>{{ place.reported ?? '—' }}</b></p>
      <p v-for="s in kinds" :key="s.kind">{{ s.title }} {{ t('wall.figures.open') }} <b>{{ s.open[picked] }}</b></p>
      <p v-if="!kinds.length">{{ t('wall.place.calm') }}</p>
    </aside>
  </WallPanel>
</template>
