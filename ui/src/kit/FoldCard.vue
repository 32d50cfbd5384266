<script setup lang="ts">
// A card that shows only its heading until it is opened.
defineProps<{ title: string; count?: number; open?: boolean }>()
</script>

<template>
  <details class="card fold" :open="open">
    <summary>{{ title }} <span v-if="count" class="soft num">{{ count }}</span></summary>
    <slot />
  </details>
</template>

<style scoped>
summary { padding: 2px 0; cursor: pointer; font-weight: 600; }
[open] > summary { margin-bottom: 6px; }
</style>
