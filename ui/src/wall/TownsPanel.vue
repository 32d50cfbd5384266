<script setup lang="ts">
// The townships of a county: figures with the time up to which they are
// known, and a gap where nobody knows any. A press opens the township.
import { computed } from 'vue'
import { serverNow } from '../shared/live'
import type { Place } from './feed'
import { t } from './i18n'
import WallPanel from './WallPanel.vue'
import { when } from './text'

const props = defineProps<{ places: Place[]; visitors: boolean }>()
defineEmits<{ open: [string] }>()
const weight = { silent: 2, here: 1, live: 1, none: 0 }
const rows = computed(() =>
  [...props.places]
    .sort((a, b) => weight[b.reach] - weight[a.reach] || (b.open ?? 0) - (a.open ?? 0))
    .slice(0, 12))
const known = computed(() => props.places.filter((p) => p.open != null).length)
const note = computed(() =>
  t(props.places.length > rows.value.length ? 'wall.towns.some' : 'wall.towns.known',
    { n: known.value, all: props.places.length, shown: rows.value.length }))
const figure = (n?: number | null) => n ?? '—'
function state(p: Place): string {
  if (p.reach === 'none') return t('wall.towns.none')
  if (p.reach === 'silent') return `▲ ${p.as_of ? t('wall.towns.silent', { time: when(p.as_of, serverNow.value) }) : t('wall.towns.never')}`
  return t('wall.towns.live')
}
</script>

<template>
  <WallPanel :title="t('wall.towns.title')" :note="note" class="list towns">
    <ul>
      <li v-for="p in rows" :key="p.code">
        <p>
          <button type="button" :disabled="p.reach === 'none'" @click="$emit('open', p.code)">{{ p.name }}</button>
          <span>{{ t('wall.towns.open') }} <b>{{ figure(p.open) }}</b></span>
          <span v-if="!visitors" :class="{ red: p.overdue }">{{ t('wall.towns.overdue') }} <b>{{ figure(p.overdue) }}</b></span>
        </p>
        <p><em :class="p.reach === 'silent' ? 'amber' : 'soft'">{{ state(p) }}</em></p>
      </li>
    </ul>
  </WallPanel>
</template>
