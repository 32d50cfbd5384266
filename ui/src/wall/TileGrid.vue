<script setup lang="ts" generic="T extends { key: string; urgent?: boolean }">
// Items as tiles in their order, whose text grows with the room. If not all fit, the urgent ones stay and the others take turns.
import { computed, shallowRef, useTemplateRef, watch } from 'vue'
import { serverNow } from '../shared/live'
import { bezelsOf, useBox } from './box'
import { geometry, size, unit } from './frame'
import type { Room } from './labels'
import { tiled, type Tile } from './tiles'

/** sizes are the least that a tile needs in each of its forms, in units, the best form first. */
const props = defineProps<{ items: T[]; sizes: { form: string; width: number; height: number }[] }>()
const element = useTemplateRef<HTMLElement>('target')
const box = useBox(element)
const room = shallowRef<Room>({ width: 0, height: 0, taken: [] })
watch([box, size, geometry], () => { room.value = { ...box.value, taken: bezelsOf(element.value!) } }, { flush: 'post' })

const grid = computed(() => {
  for (let n = props.items.length; n > 0 && room.value.width; n--) {
    for (const { form, width, height } of props.sizes) {
      const found = tiled(n, room.value, { width: width * unit.value, height: height * unit.value })
      if (found.scale >= 1) return { ...found, form }
    }
  }
  return { tiles: [], scale: 1, form: '' }
})
const turn = computed(() => (grid.value.tiles.length < props.items.length ? Math.floor(serverNow.value / 10_000) : 0))
const shown = computed(() => {
  const n = grid.value.tiles.length
  if (n === props.items.length) return props.items
  const [urgent, others] = [props.items.filter((x) => x.urgent), props.items.filter((x) => !x.urgent)]
  const [fixed, turning] = urgent.length < n ? [urgent, others] : [[], urgent]
  const from = (turn.value * (n - fixed.length)) % turning.length
  return [...fixed, ...turning.slice(from), ...turning].slice(0, n)
})
const placeOf = (tile: Tile) => Object.fromEntries(Object.entries(tile).map(([side, length]) => [side, `${length}px`]))
</script>

<template>
  <ul ref="target" class="tiles" :class="grid.form" :style="{ '--scale': Math.min(2.4, grid.scale) }">
    <li v-for="(item, i) in shown" :key="item.key" :style="placeOf(grid.tiles[i])"><slot :item="item" /></li>
  </ul>
</template>
