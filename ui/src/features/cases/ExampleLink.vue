<script setup lang="ts">
// Offered on a case that was settled, to those who may write typical cases.
import { t } from './words'

defineProps<{ id: string }>()
</script>

<template>
  <RouterLink class="card link" :to="`/example/${id}`">
    <b>＋ {{ t('make') }}</b>
    <span class="soft">{{ t('why') }}</span>
  </RouterLink>
</template>

<style scoped>
.link { display: grid; gap: 4px; text-decoration: none; }
</style>
