<script setup lang="ts">
// The readings of gauges that have no place on a map, in a row below the tiles.
import { computed } from 'vue'
import type { Mark } from './marks'
import { readingOf, widthOf } from './signs'
import TileGrid from './TileGrid.vue'

/** room is the size of the whole map, in units. */
const props = defineProps<{ gauges: Mark[]; room: { width: number; height: number } }>()
const items = computed(() => props.gauges.map((m, i) => ({ key: `${i}`, urgent: m.warns, name: m.name, reading: readingOf(m) })))
const size = computed(() => ({ form: 'flat', height: 42, width: Math.max(...items.value.map((x) => widthOf(x.reading, 26))) + 140 }))
const rows = computed(() => {
  const across = Math.max(1, Math.floor(props.room.width / size.value.width))
  return Math.max(1, Math.min(Math.ceil(items.value.length / across), Math.floor(props.room.height / 3 / size.value.height)))
})
</script>

<template>
  <TileGrid v-slot="{ item }" :items="items" :sizes="[size]" :style="{ flex: `0 0 calc(${rows * 46} * var(--u))` }">
    <div class="tile gauge" :class="{ warns: item.urgent }">
      <p><span class="typed">{{ item.name }}</span><b>{{ item.reading }}</b></p>
    </div>
  </TileGrid>
</template>
