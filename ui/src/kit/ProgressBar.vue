<script setup lang="ts">
// How far a job has got, as a bar and in per cent.
defineProps<{ percent: number; label: string }>()
</script>

<template>
  <p class="row"><progress class="grow" :value="percent" max="100" :aria-label="label" /><span class="num small">{{ percent }}%</span></p>
</template>
