<script setup lang="ts">
// The two fixed promises of a receipt, as the citizen sees them.
import { shortTime } from '../../shared/format'
import { serverNow } from '../../shared/live'
import type { components } from '../../shared/schema'
import { t } from './words'

type Promised = components['schemas']['Promise']
defineProps<{ promises: Promised[] }>()
const missed = (p: Promised) => (p.met ?? serverNow.value) > p.by
/** Midnight is the end of the day before. */
const deadline = (at: number) => (shortTime(at - 1).endsWith('23:59') ? shortTime(at - 1).slice(0, 5) : shortTime(at))
</script>

<template>
  <p v-for="p in promises" :key="p.what" class="promise">
    {{ t(p.what === 'answer' ? 'answerBy' : 'doneBy') }} <b class="num">{{ deadline(p.by) }}</b>
    <span v-if="missed(p)" class="red">✕ {{ t(p.met ? 'late' : 'missed') }}</span>
    <span v-else-if="p.met" class="green">✓ {{ t('kept') }}</span>
  </p>
</template>

<style scoped>
span { margin-left: 6px; white-space: nowrap; }
</style>
