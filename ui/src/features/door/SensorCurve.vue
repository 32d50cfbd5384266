<script setup lang="ts">
// The readings of three days, with each threshold as a named line. A gap of more than three hours is left open.
import { computed } from 'vue'
import type { Schemas } from '../../shared/behind'
import { shortTime } from '../../shared/format'
import { t } from './words'

const props = defineProps<{ curve: Schemas['Curve']; title: string }>()
const [width, height, right, edge] = [320, 130, 62, 10]
const longestGap = 3 * 3600_000
const readings = computed(() => props.curve.readings)
const values = computed(() => readings.value.map((r) => r.value))
const scale = computed(() => {
  const all = [...values.value, ...props.curve.thresholds.map((x) => x.value)]
  const [from, to] = [readings.value[0].at, readings.value[readings.value.length - 1].at]
  const [least, most] = [Math.min(...all), Math.max(...all)]
  return {
    x: (at: number) => (to === from ? width - right : 2 + ((at - from) / (to - from)) * (width - right - 2)),
    y: (value: number) => height - 2 * edge - ((value - least) / (most - least || 1)) * (height - 3 * edge),
  }
})
const path = computed(() => readings.value.map((r, i) => {
  const point = `${scale.value.x(r.at).toFixed(1)} ${scale.value.y(r.value).toFixed(1)}`
  return i && r.at - readings.value[i - 1].at <= longestGap ? `L${point}` : `M${point}h0`
}).join(''))
/** Labels of thresholds that lie close together are moved apart, from the top down. */
const lines = computed(() => props.curve.thresholds.reduce<(Schemas['Threshold'] & { y: number; label: number })[]>((placed, x) => {
  const y = scale.value.y(x.value)
  return [...placed, { ...x, y, label: Math.max(y, (placed[placed.length - 1]?.label ?? -Infinity) + 13) }]
}, []))
const summary = computed(() => t('curve', { title: props.title, least: Math.min(...values.value), most: Math.max(...values.value) }))
</script>

<template>
  <svg v-if="readings.length" class="curve" role="img" :aria-label="summary" :viewBox="`0 0 ${width} ${height}`">
    <g v-for="line in lines" :key="line.colour" :class="`at-${line.colour}`">
      <line x1="0" :x2="width - right" :y1="line.y" :y2="line.y" />
      <text :x="width - right + 4" :y="line.label + 4">{{ t(`colour.${line.colour}`) }} {{ line.value }}</text>
    </g>
    <path :d="path" />
    <text x="0" :y="height - 2">{{ shortTime(readings[0].at) }}</text>
    <text :x="width - right" :y="height - 2" text-anchor="end">{{ shortTime(readings[readings.length - 1].at) }}</text>
  </svg>
</template>

<style scoped>
.curve { width: 100%; overflow: visible; }
path { fill: none; stroke: currentcolor; stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
line { stroke-width: 1.5; stroke-dasharray: 5 3; }
text { fill: var(--soft); font-size: 12px; }
.at-blue line { stroke: #2f74d0; }
.at-yellow line { stroke: #b89600; }
.at-orange line { stroke: #e06c00; }
.at-red line { stroke: #d62f2f; }
</style>
