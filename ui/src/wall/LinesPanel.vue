<script setup lang="ts">
// The line from the county to each township that has a box. A press opens one.
import { computed, inject } from 'vue'
import { serverNow } from '../shared/live'
import type { Place } from './feed'
import { t } from './i18n'
import { feedKey } from './keys'
import { widthOf } from './signs'
import { when } from './text'
import TileGrid from './TileGrid.vue'
import WallPanel from './WallPanel.vue'

defineEmits<{ open: [string] }>()
const { data } = inject(feedKey)!
const troubleOf = (p: Place) =>
  [p.as_of ? t('wall.lines.since', { time: when(p.as_of, serverNow.value) }) : t('wall.towns.never'), ...(p.phone ? [p.phone] : [])]
const ends = computed(() => data.places!.filter((p) => p.level === 'township' && p.reach !== 'none').map((p) => {
  const urgent = p.reach === 'silent'
  const lines = urgent ? troubleOf(p) : [t('wall.towns.live'), `${t('wall.figures.reported')} ${p.reported ?? '—'}`]
  return { key: p.code, urgent, name: `${urgent ? '▲' : '●'} ${p.name}`, lines }
}))
const sizes = computed(() => {
  const width = Math.max(...ends.value.flatMap((e) => [widthOf(e.name, 32), ...e.lines.map((line) => widthOf(line, 26))])) + 28
  return [{ form: 'tall', width, height: 130 }]
})
</script>

<template>
  <WallPanel :title="t('wall.lines.up', { n: ends.filter((e) => !e.urgent).length, all: ends.length })" class="links">
    <TileGrid v-slot="{ item }" :items="ends" :sizes="sizes">
      <button type="button" class="tile" :class="{ silent: item.urgent }" @click="$emit('open', item.key)">
        <b>{{ item.name }}</b>
        <span v-for="line in item.lines" :key="line">{{ line }}</span>
      </button>
    </TileGrid>
  </WallPanel>
</template>
