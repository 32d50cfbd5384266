<script setup lang="ts">
// A few named numbers, as large as their room allows: side by side in a strip, or else in rows. A share gets a ring where it fits.
import { computed, useTemplateRef } from 'vue'
import { serverNow } from '../shared/live'
import { useBox } from './box'
import { unit } from './frame'
import type { Named } from './numbers'
import { widthOf } from './signs'
import WallPanel from './WallPanel.vue'

const props = defineProps<{ title?: string; note?: string; numbers: Named[] }>()
const box = useBox(useTemplateRef('target'))
const line = 32 // units of small text
const widest = (texts: string[], size: number) => Math.max(0, ...texts.map((text) => widthOf(text, size)))

const leastRow = 40 // units
const rowsThatFit = computed(() => Math.max(1, Math.floor(box.value.height / unit.value / leastRow)))

const fit = computed(() => {
  const [all, width, height] = [props.numbers, box.value.width / unit.value, box.value.height / unit.value]
  const [name, after] = [widest(all.map((x) => x.name), 28), widest(all.map((x) => x.unit ?? ''), 26) + 8]
  const [digits, below] = [widest(all.map((x) => x.text), 1), widest(all.flatMap((x) => x.below ?? []), 26)]
  const most = Math.max(0, ...all.map((x) => x.below?.length ?? 0))
  const across = width > 2.6 * height && width / all.length > Math.max(name, 44 * digits + after) + 32
  const [w, h] = across ? [width / all.length - 32, height] : [width, height / Math.min(all.length, rowsThatFit.value)]
  const ring = Math.min(h - 16, 150, w - 24 - Math.max(name, 44 * digits))
  if (all.every((x) => x.part !== undefined) && ring > 72) {
    return { look: 'rings', across, ring, lines: 0, size: Math.min(h - 48, 68, (w - ring - 24) / digits) }
  }
  if (across || h > 170 + most * line) {
    const lines = below > w ? 0 : Math.min(most, Math.max(0, Math.floor((h - 110) / line)))
    return { look: 'stacked', across, lines, size: Math.min(0.92 * (h - (across ? 40 : 64) - lines * line), 170, (w - after) / digits) }
  }
  const lines = below > w - 50 * digits - after ? 0 : Math.min(most, Math.max(0, Math.floor((h - 48) / line)))
  return { look: 'rows', across, lines, size: Math.min(0.7 * h, 96, (w - 12 - after - Math.max(name, lines ? below : 0)) / digits) }
})
/** Rows that do not all fit take turns. */
const shown = computed(() => {
  const [all, n] = [props.numbers, rowsThatFit.value]
  if (fit.value.across || !box.value.height || all.length <= n) return all
  const from = (Math.floor(serverNow.value / 10_000) * n) % all.length
  return [...all.slice(from), ...all].slice(0, n)
})
</script>

<template>
  <WallPanel :title="title" :note="note" class="numbers">
    <ul
      ref="target" :class="[fit.look, { across: fit.across, lined: fit.lines }]"
      :style="{ '--size': Math.max(28, fit.size), '--ring': fit.ring }"
    >
      <li v-for="x in shown" :key="x.name" :class="{ bad: x.bad }">
        <svg v-if="fit.ring" viewBox="0 0 100 100" aria-hidden="true">
          <circle cx="50" cy="50" r="44" />
          <circle class="part" cx="50" cy="50" r="44" :stroke-dasharray="`${276.5 * x.part!} 999`" transform="rotate(-90 50 50)" />
        </svg>
        <span class="name"><i v-if="x.bad">●</i> {{ x.name }}</span>
        <p><b>{{ x.text }}</b><span v-if="x.unit">{{ x.unit }}</span></p>
        <span v-if="fit.lines" class="below">{{ x.below?.slice(0, fit.lines).join('\n') }}</span>
      </li>
    </ul>
  </WallPanel>
</template>
