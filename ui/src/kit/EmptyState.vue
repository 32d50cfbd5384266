<script setup lang="ts">
defineProps<{ text: string }>()
</script>

<template>
  <div class="empty">
    <p>{{ text }}</p>
    <slot />
  </div>
</template>

<style scoped>
.empty { display: grid; gap: 10px; justify-items: center; padding: 36px 16px; color: var(--soft); text-align: center; }
</style>
