<script setup lang="ts">
// What a search says beside its hits: how it understood the words, and what it could not look at.
import type { Schemas } from '../shared/behind'
import { t } from './words'

defineProps<{ notes: Schemas['ListSearch'] }>()
const emit = defineEmits<{ search: [words: string] }>()
</script>

<template>
  <div class="small amber">
    <button v-if="notes.instead" type="button" class="btn link" @click="emit('search', notes.instead)">
      {{ t('instead', { words: notes.instead }) }}
    </button>
    <p v-if="notes.alike">▲ {{ t('alike') }}</p>
    <p v-if="notes.also?.length" class="soft">{{ t('also', { words: notes.also.join(t('mark.and')) }) }}</p>
    <p v-if="notes.partial">▲ {{ t('partial') }}</p>
    <p v-if="notes.rebuilding">▲ {{ t('rebuilding', { n: notes.percent ?? 0 }) }}</p>
    <p v-else-if="notes.behind">▲ {{ t('behind') }}</p>
  </div>
</template>
