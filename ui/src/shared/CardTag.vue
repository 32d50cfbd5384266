<script setup lang="ts">
// A card of supervision. A yellow card warns of a deadline, so it is not shown beside a clock that is late.
import { computed } from 'vue'
import { t, type Key } from './i18n'
import { cardLook, isLate } from './state'
import type { Clock } from './types'

const props = defineProps<{ colour: string; clock?: Clock }>()
const look = computed(() => cardLook[props.colour] ?? cardLook.normal)
</script>

<template>
  <span v-if="colour !== 'yellow' || !clock || !isLate(clock)" class="tag" :class="look.tone">{{ t(`card.${colour}` as Key) }}</span>
</template>
