<script setup lang="ts">
// Where the open matters are. Places of which nobody gave the position stand as bars.
import { computed } from 'vue'
import BarList from '../../shared/BarList.vue'
import { useBehind, type Schemas } from '../../shared/behind'
import { cells, frame } from '../../shared/cells'
import { heat, shades } from '../../shared/heat'
import { t } from './words'

const props = defineProps<{ places: Schemas['LeaderPlace'][] }>()
const open = useBehind()
const drawn = computed(() => {
  const placed = props.places.filter((p) => p.lng)
  const most = Math.max(...placed.map((p) => p.open.n))
  return placed.length ? cells(placed).map((cell, i) => ({ ...cell, ...placed[i], ...heat(placed[i].open.n, most) })) : []
})
const others = computed(() => props.places.filter((p) => !p.lng && p.open.n).map((p) => p.open).sort((a, b) => b.n - a.n))
</script>

<template>
  <template v-if="drawn.length">
    <svg :viewBox="frame(drawn)" role="group" :aria-label="t('where')" :font-size="Math.min(16, 72 / Math.sqrt(drawn.length))">
      <path
        v-for="c in drawn" :key="c.open.code" :d="c.path" :class="{ idle: !c.open.n }" :fill="c.background" role="button"
        :tabindex="c.open.n ? 0 : -1" @click="open(c.open)" @keydown.enter.space.prevent="open(c.open)"
      >
        <title>{{ c.open.title }} {{ c.unknown ? t('unknown') : t('load', { open: c.open.n, late: c.overdue }) }}</title>
      </path>
      <text v-for="c in drawn" :key="c.open.code" :x="c.x" :y="c.y" :fill="c.color" :class="{ idle: !c.open.n }" aria-hidden="true">
        {{ c.open.title.slice(0, 4) }}
        <tspan :x="c.x" dy="1.15em">{{ c.unknown ? '—' : c.open.n || '' }}{{ c.overdue ? ` ▲${c.overdue}` : '' }}</tspan>
      </text>
    </svg>
    <p class="soft small">
      <i v-for="s in shades.slice(1)" :key="s" :style="{ background: s }" /> {{ t('legend') }}
    </p>
  </template>
  <BarList v-if="others.length || !drawn.length" :bars="others" />
</template>

<style scoped>
svg { width: 100%; max-height: 460px; }
path { stroke: var(--card); stroke-width: 2.5; cursor: pointer; }
path:hover { opacity: .8; }
path.idle { fill: var(--brand-pale); }
text { text-anchor: middle; pointer-events: none; }
text.idle { fill: var(--soft); }
tspan { font-weight: 700; }
i { display: inline-block; width: 14px; height: 10px; }
</style>
