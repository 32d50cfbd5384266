<script setup lang="ts">
// How much of what a box did before it joined has gone up to the county.
import { computed } from 'vue'
import { t } from './i18n'
import type { County } from './types'

const props = defineProps<{ county: County }>()
const sent = computed(() => props.county.earlier_all - props.county.earlier_left)
</script>

<template>
  <div v-if="county.earlier_left" class="earlier" role="status">
    <label for="earlier">
      {{ t('county.earlier', { sent: sent.toLocaleString('en'), all: county.earlier_all.toLocaleString('en') }) }}
    </label>
    <progress id="earlier" :value="sent" :max="county.earlier_all" />
    <span class="soft small">{{ t('county.earlierHint') }}</span>
  </div>
</template>

<style scoped>
.earlier { display: grid; gap: 4px; max-width: 720px; }
progress { width: 100%; height: 10px; }
</style>
