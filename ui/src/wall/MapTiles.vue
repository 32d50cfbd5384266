<script setup lang="ts">
// Places as tiles in the office's order, with the markers of what is there.
import { computed } from 'vue'
import { glyphs, type Mark, type Shown } from './marks'
import { widthOf } from './signs'
import TileGrid from './TileGrid.vue'

const props = defineProps<{ places: Shown[]; marks: Mark[] }>()
defineEmits<{ pick: [string] }>()
const items = computed(() => props.places.map((p) => ({
  ...p, key: p.code, urgent: p.look === 'grave' || p.look === 'silent',
  sorts: Object.keys(glyphs).filter((sort) => props.marks.some((m) => m.sort === sort && m.village === p.code)),
})))
const longest = 6 * 26 // units of a name; a longer one ends in an ellipsis
const sizes = computed(() => {
  const name = (x: (typeof items.value)[number]) => Math.min(longest, widthOf(x.name, 26))
  const figure = (x: (typeof items.value)[number]) => widthOf(x.figure, x.look === 'silent' ? 26 : 34) + 26 * x.sorts.length
  return [
    { form: 'tall', width: Math.max(...items.value.flatMap((x) => [name(x), figure(x)])) + 20, height: 78 },
    { form: 'flat', width: Math.max(...items.value.map((x) => name(x) + figure(x))) + 30, height: 42 },
  ]
})
</script>

<template>
  <TileGrid v-slot="{ item }" :items="items" :sizes="sizes">
    <div class="tile area" :class="item.look" :style="{ '--shade': item.fill }" @click="$emit('pick', item.key)">
      <p class="label" :class="item.look">
        <span class="typed">{{ item.name }}</span>
        <b v-if="item.figure || item.sorts.length" :class="{ none: item.figure === '0' }">
          {{ item.figure }}
          <svg v-for="sort in item.sorts" :key="sort" viewBox="-13 -13 26 26" aria-hidden="true">
            <path class="mark" :class="sort" :d="`M0,0${glyphs[sort]}`" />
          </svg>
        </b>
      </p>
    </div>
  </TileGrid>
</template>
