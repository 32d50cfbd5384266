<script setup lang="ts">
// One picture of a page: its cells with their panels.
import type { Sheet } from './frame'
import type { Panel } from './panels'

const props = defineProps<{ sheet: Sheet; panels: Record<string, Panel>; title?: string }>()
/** grows shares out the height of a column beyond what every panel needs. A page's own panels get more of it. */
const grows = (name: string) =>
  ({ '--grow': Math.max(1, Math.min(props.sheet.own.includes(name) ? 800 : 360, props.panels[name].fills) - 170) })
</script>

<template>
  <section
    class="page" :data-page="sheet.id" :style="{ gridTemplateColumns: sheet.columns, gridTemplateRows: sheet.rows }" :aria-label="title"
  >
    <div
      v-for="c in sheet.cells"
      :key="`${c.x} ${c.y}`"
      class="cell"
      :class="{ spread: c.w > 1 }"
      :style="{ gridArea: `${c.y} / ${c.x} / span ${c.h} / span ${c.w}`, '--across': c.w }"
    >
      <component :is="panels[n].is" v-for="n in c.top" :key="n" v-bind="panels[n].props" />
      <div v-if="c.columns.length" class="columns">
        <div v-for="(names, i) in c.columns" :key="i" class="column">
          <component
            :is="panels[n].is" v-for="n in names" :key="n" v-bind="panels[n].props" :class="{ main: n === sheet.own[0] }"
            :style="grows(n)"
          />
        </div>
      </div>
    </div>
  </section>
</template>
