<script setup lang="ts">
// A number that the box keeps whole, in tenths or hundredths.
import SteadyInput from './SteadyInput.vue'

const props = defineProps<{ label: string; scale: number; signed?: boolean }>()
const kept = defineModel<number>({ required: true })
function read(e: Event) {
  kept.value = Math.round(Number((e.target as HTMLInputElement).value) * props.scale)
}
</script>

<template>
  <label class="field scaled">
    <span class="small">{{ label }}</span>
    <SteadyInput type="number" :value="kept / scale" :step="1 / scale" :min="signed ? undefined : 0" required @change="read" />
  </label>
</template>

<style scoped>
.scaled { width: 9em; }
</style>
