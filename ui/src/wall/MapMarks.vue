<script setup lang="ts">
// Draws what has found room on the map: names, readings and markers.
import { computed } from 'vue'
import { unit } from './frame'
import { glyphs } from './marks'
import type { Sign } from './signs'

const props = defineProps<{ signs: Sign[] }>()
defineEmits<{ pick: [string] }>()
const names = computed(() => props.signs.filter((s) => s.sort === 'name'))
const gauges = computed(() => props.signs.filter((s) => s.sort === 'gauge'))
const away = (s: Sign) => Math.hypot(s.x - s.site[0], s.y - s.site[1]) / unit.value
function frameOf({ x, y, half }: Sign, rim = 0) {
  const [across, down] = [half.x - rim * unit.value, half.y - rim * unit.value]
  return { x: x - across, y: y - down, width: 2 * across, height: 2 * down, rx: 6 * unit.value }
}

/** leaders tie what had to move to its site. */
const leaders = computed(() => props.signs.filter((s) => away(s) > (s.plate ? 16 : 40)).map((s) => `M${s.x},${s.y}L${s.site}`).join(''))

/** shapes has one path for all of a sort: thousands of elements would hold the page up. */
const shapes = computed(() => {
  const paths: Record<string, string> = {}
  for (const { sort, x, y } of props.signs) {
    if (glyphs[sort]) paths[sort] = `${paths[sort] ?? ''}M${Math.round(x / unit.value)},${Math.round(y / unit.value)}${glyphs[sort]}`
  }
  return paths
})
</script>

<template>
  <path class="leader" :d="leaders" />
  <template v-for="s in names" :key="s.code">
    <rect v-if="s.plate" class="area" :class="s.look" :fill="s.fill" v-bind="frameOf(s, 3)" @click="$emit('pick', s.code!)" />
    <!-- An outline may be smaller than its name, so that of an emergency gets a ground of its own. -->
    <rect v-else-if="s.look === 'grave'" class="halo" v-bind="frameOf(s)" />
  </template>
  <path v-for="(d, sort) in shapes" :key="sort" class="mark" :class="sort" :d="d" :transform="`scale(${unit})`" />
  <g v-for="(s, i) in gauges" :key="i" class="gauge" :class="{ warns: s.alarm }">
    <rect v-bind="frameOf(s)" />
    <text :x="s.x" :y="s.y + 10 * unit">{{ s.text }}</text>
  </g>
  <text
    v-for="s in names" :key="s.code" class="label" :class="[s.look, { plate: s.plate }]" :x="s.x"
    :y="s.y + (s.figure && !s.plate ? 25 : 10) * unit"
  >
    <tspan>{{ s.text }}</tspan>
    <tspan class="figure" v-bind="s.plate ? { dx: 8 * unit } : { x: s.x, dy: -27 * unit }">{{ s.figure }}</tspan>
  </text>
</template>
