<script setup lang="ts">
// Stands in for data that has not arrived: a skeleton after 300 ms, or the error with its request id and a retry button.
import { t } from '../shared/i18n'

defineProps<{ problem: string; trace?: string; forbidden?: boolean; rows?: number }>()
const emit = defineEmits<{ retry: [] }>()
</script>

<template>
  <div v-if="problem" class="failed" role="alert">
    <p class="error">{{ problem }}</p>
    <p v-if="trace" class="soft small">{{ t('error.trace') }} <span class="num">{{ trace }}</span></p>
    <p v-if="!forbidden"><button type="button" class="btn" @click="emit('retry')">{{ t('common.retry') }}</button></p>
  </div>
  <div v-else class="skeleton" aria-busy="true">
    <span class="sr">{{ t('common.loading') }}</span>
    <i v-for="n in rows ?? 5" :key="n" />
  </div>
</template>

<style scoped>
.failed { display: grid; gap: 8px; }
.skeleton { display: grid; gap: 16px; animation: appear 0s .3s backwards; }
.skeleton i { height: 16px; border-radius: 4px; background: var(--line); opacity: .5; }
.skeleton i:last-child { width: 60%; }
@keyframes appear { from { visibility: hidden; } }
</style>
