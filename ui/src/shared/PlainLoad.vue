<script setup lang="ts">
// Until there is something to show, on pages that phones have too.
import { t } from './i18n'

defineProps<{ problem: string }>()
const emit = defineEmits<{ retry: [] }>()
</script>

<template>
  <p v-if="problem" class="error row" role="alert">
    <span class="grow">{{ problem }}</span>
    <button type="button" class="btn" @click="emit('retry')">{{ t('common.retry') }}</button>
  </p>
  <p v-else class="card soft" aria-busy="true">{{ t('common.loading') }}</p>
</template>
