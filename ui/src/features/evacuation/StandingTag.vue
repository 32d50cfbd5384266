<script setup lang="ts">
// Why a household counts as still there.
import type { Household } from './lists'
import { t } from './words'

defineProps<{ h: Household }>()
</script>

<template>
  <span v-if="h.standing !== 'moved'" class="tag" :class="h.standing === 'unvisited' ? 'amber' : 'red'">
    {{ t(`state.${h.standing}`, { n: h.people }) }}
  </span>
  <span v-if="h.disputed" class="tag amber">▲ {{ t('disputed') }}</span>
</template>
