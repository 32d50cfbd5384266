<script setup lang="ts">
// Channels or topics of the week as bars, each with its count in the week before.
import { computed } from 'vue'
import type { Brief } from './net'
import WallPanel from './WallPanel.vue'

const props = defineProps<{ title: string; note: string; parts: Brief['channels'] }>()
const most = computed(() => Math.max(1, ...props.parts.map((p) => p.n)))
</script>

<template>
  <WallPanel :title="title" :note="note" class="list parts">
    <ul>
      <li v-for="p in parts" :key="p.title">
        <p><span>{{ p.title }}</span><b>{{ p.text }}</b><span v-if="p.before" class="soft">{{ p.before }}</span></p>
        <i :style="{ '--part': p.n / most }" />
      </li>
    </ul>
  </WallPanel>
</template>
