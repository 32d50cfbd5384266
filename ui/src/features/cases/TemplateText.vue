<script setup lang="ts">
// The parts of a template, and the articles that it cites as links to the search.
import type { Schemas } from '../../shared/behind'
import { t } from './words'

defineProps<{ entry: Schemas['EntryTemplate'] }>()
</script>

<template>
  <div class="lines">
    <p v-for="line in entry.lines" :key="line.label"><b>{{ line.label }}</b> {{ line.text }}</p>
    <p v-if="entry.laws?.length">
      <b>{{ t('laws') }}</b>
      <RouterLink v-for="law in entry.laws" :key="law" :to="{ path: '/records', query: { q: law, kind: 'reference' } }">
        {{ law }}
      </RouterLink>
      <span class="soft">{{ t('lawsImported') }}</span>
    </p>
  </div>
</template>

<style scoped>
.lines { display: grid; gap: 6px; margin-top: 6px; font-size: 14px; }
b { margin-right: 4px; }
a { display: inline-block; margin-right: 10px; padding: 2px 0; }
</style>
