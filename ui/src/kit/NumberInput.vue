<script setup lang="ts">
// A number within limits. When the field is left, a number beyond them becomes the nearest limit, and an empty field shows the last one.
import { ref, watch } from 'vue'

const { min, max, step = 1 } = defineProps<{ min: number; max: number; step?: number }>()
const model = defineModel<number | undefined>({ required: true })
const typed = ref<number | '' | undefined>(model.value)
const limited = (n: number) => Math.min(max, Math.max(min, Number.isInteger(step) ? Math.round(n) : n))
watch(typed, (n) => { if (typeof n === 'number' && n !== model.value) model.value = limited(n) })
watch(model, (n) => { if (typeof typed.value !== 'number' || limited(typed.value) !== n) typed.value = n })
function settle() {
  typed.value = typeof typed.value === 'number' ? limited(typed.value) : model.value
}
</script>

<template>
  <input v-model="typed" class="input" type="number" autocomplete="off" :min="min" :max="max" :step="step" @change="settle">
</template>
