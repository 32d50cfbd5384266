<script setup lang="ts">
// The gravest warning in force, in its colour. The others take turns beside it.
import { computed } from 'vue'
import { serverNow } from '../shared/live'
import type { Snapshot } from './feed'

const props = defineProps<{ all?: Snapshot['warnings'] }>()
const turn = 10_000
const warnings = computed(() => props.all?.filter((w) => (w.until ?? 0) > serverNow.value) ?? [])
const shown = computed(() => {
  const others = warnings.value.slice(1)
  return [...warnings.value.slice(0, 1), ...(others.length ? [others[Math.floor(serverNow.value / turn) % others.length]] : [])]
})
</script>

<template>
  <section v-if="shown.length" class="warnings strip">
    <p v-for="w in shown" :key="w.id" class="bar typed" :data-colour="w.colour">▲ {{ w.title }}</p>
  </section>
</template>
