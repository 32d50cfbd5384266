<script setup lang="ts">
// A list that is typed line by line.
defineProps<{ label: string; example: string; problem?: string }>()
const lines = defineModel<string[]>()
</script>

<template>
  <label class="field">
    {{ label }}
    <textarea
      :value="lines?.join('\n')" :rows="Math.max(2, lines?.length ?? 0)" :placeholder="example" :aria-invalid="!!problem" spellcheck="false"
      @input="lines = ($event.target as HTMLTextAreaElement).value.split('\n')"
    />
    <small v-if="problem" class="error">{{ problem }}</small>
  </label>
</template>
