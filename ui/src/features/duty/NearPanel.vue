<script setup lang="ts">
// Who can be sent: nearest first, as a list to call from and as a small map.
// Places are those that phones said themselves, with how old they are.
import FoldCard from '../../kit/FoldCard.vue'
import { computed } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { serverNow } from '../../shared/live'
import { useResource } from '../../shared/resource'
import type { NearPerson } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ id: string; open: boolean; respond: boolean }>()
const { data, problem, trace, forbidden, load } = useResource(
  () => api.get('/records/{id}/near', { path: { id: props.id } }),
  [() => props.id],
)
const size = 220 // of the map, in its own units
const edge = 24
const metresPerDegree = 111_320

const minutes = (p: NearPerson) => Math.max(0, Math.round((serverNow.value - (p.at ?? 0)) / 60_000))
const far = (m: number) => (m < 1000 ? t('near.metres', { n: m }) : t('near.km', { n: (m / 1000).toFixed(1) }))
const placed = computed(() => data.value?.items.filter((p) => p.at && data.value?.lat) ?? [])
const reach = computed(() => Math.max(500, ...placed.value.map((p) => p.distance ?? 0)))
const dots = computed(() => placed.value.map((p, i) => {
  const { lng = 0, lat = 0 } = data.value!
  const scale = (size / 2 - edge) / reach.value
  const east = ((p.lng! - lng) / 1e6) * metresPerDegree * Math.cos((lat / 1e6 / 180) * Math.PI)
  const north = ((p.lat! - lat) / 1e6) * metresPerDegree
  return { n: i + 1, x: size / 2 + east * scale, y: size / 2 - north * scale }
}))
</script>

<template>
  <FoldCard class="near" :title="t('near.title')" :open="open">
    <p v-if="respond" class="respond">
      <RouterLink :to="{ path: '/new/incident', query: { from: id } }">{{ t('incident.start') }}</RouterLink>
    </p>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :forbidden="forbidden" :rows="2" @retry="load" />
    <p v-else-if="!data.items.length" class="soft">{{ t('near.none') }}</p>
    <div v-else class="both">
      <ol>
        <li v-for="p in data.items" :key="p.id">
          <p class="row">
            <b>{{ p.name }}</b> <span class="soft small">{{ p.organisation_name }}</span>
            <span v-if="p.on_duty" class="tag blue">● {{ t('near.onDuty') }}</span>
            <span class="grow" />
            <a v-if="p.phone" class="num" :href="`tel:${p.phone}`">{{ t('near.call') }} {{ p.phone }}</a>
          </p>
          <p class="small" :class="p.at ? '' : 'soft'">
            <template v-if="p.at">
              <template v-if="data.lat">{{ far(p.distance ?? 0) }} · </template>{{ t('near.age', { n: minutes(p), m: p.accuracy ?? 0 }) }}
            </template>
            <template v-else>{{ t('near.unknown') }}</template>
          </p>
        </li>
      </ol>
      <svg v-if="dots.length" :viewBox="`0 0 ${size} ${size}`" role="img" :aria-label="t('near.map', { n: dots.length })">
        <circle v-for="part in [1, 0.5]" :key="part" :cx="size / 2" :cy="size / 2" :r="(size / 2 - edge) * part" class="ring" />
        <text :x="size / 2" :y="edge - 8" text-anchor="middle">{{ far(reach) }}</text>
        <path :d="`M${size / 2} ${size / 2 - 8}l8 14h-16z`" class="matter" />
        <g v-for="d in dots" :key="d.n">
          <circle :cx="d.x" :cy="d.y" r="9" class="person" />
          <text :x="d.x" :y="d.y + 4" text-anchor="middle" class="n">{{ d.n }}</text>
        </g>
      </svg>
    </div>
  </FoldCard>
</template>

<style scoped>
.respond { margin-bottom: 8px; }
.both { display: flex; flex-wrap: wrap; gap: 12px; }
ol { flex: 1 1 260px; padding-left: 22px; }
li + li { margin-top: 8px; }
svg { flex: 0 1 220px; }
.ring { fill: none; stroke: var(--line); }
.matter { fill: var(--red); }
.person { fill: var(--brand); }
text { font-size: 11px; fill: var(--soft); }
.n { fill: var(--on-brand); font-weight: 600; }
</style>
