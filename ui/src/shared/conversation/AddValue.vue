<script setup lang="ts">
// The values that a record lacks, folded away. Clicking one adds it.
import { computed } from 'vue'
import { say } from '../i18n'
import { useCorrections } from './corrections'
import { t } from './words'

const corrections = useCorrections()
const empty = computed(() => corrections?.empty.value ?? [])
</script>

<template>
  <details v-if="empty.length" class="add-value noprint">
    <summary>{{ t('task.add') }}</summary>
    <button v-for="f in empty" :key="f.key" type="button" class="btn small" @click="corrections!.correct(f)">{{ say(f.title) }}</button>
  </details>
</template>

<style scoped>
summary { padding: 4px 0; color: var(--brand); cursor: pointer; }
.btn { max-width: 100%; margin: 0 4px 4px 0; white-space: normal; }
</style>
