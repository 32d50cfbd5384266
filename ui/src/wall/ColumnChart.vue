<script setup lang="ts">
// Columns side by side. Each has its number above it if all numbers fit, and as many have their name below as there is room for.
import { computed, useTemplateRef } from 'vue'
import { useBox } from './box'
import { unit } from './frame'
import { widthOf } from './signs'

export interface Column {
  /** n is unknown where nothing was heard, or the time has not come. */
  n?: number
  /** behind is what it is compared with. */
  behind?: number
  name: string
  look?: string
}
const props = defineProps<{ columns: Column[] }>()
const box = useBox(useTemplateRef('target'))
const most = computed(() => Math.max(1, ...props.columns.flatMap((c) => [c.n ?? 0, c.behind ?? 0])))
const width = computed(() => box.value.width / unit.value / props.columns.length)
const numbers = computed(() => widthOf(String(most.value), 26) + 6 < width.value && box.value.height > 90 * unit.value)
/** every is how many columns a name needs. */
const every = computed(() => Math.ceil((Math.max(...props.columns.map((c) => widthOf(c.name, 26))) + 6) / width.value))
const named = (i: number) => i % every.value === 0 && i + every.value <= props.columns.length
</script>

<template>
  <ol ref="target" class="chart" :class="{ numbered: numbers, named: every === 1 }">
    <li v-for="(c, i) in columns" :key="i" :class="c.look">
      <div>
        <i v-if="c.behind !== undefined" class="behind" :style="{ '--part': c.behind / most }" />
        <i :style="{ '--part': (c.n ?? 0) / most }"><b v-if="numbers && (c.n || columns.length < 15)">{{ c.n }}</b></i>
      </div>
      <span>{{ named(i) ? c.name : '' }}</span>
    </li>
  </ol>
</template>
