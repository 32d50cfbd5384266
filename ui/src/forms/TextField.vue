<script setup lang="ts">
defineProps<{ label: string; type?: string; example?: string; problem?: string; required?: boolean }>()
const text = defineModel<string | number>()
</script>

<template>
  <label class="field">
    {{ label }}
    <input
      v-model="text" :type="type ?? 'text'" :placeholder="example" :required="required" :aria-invalid="!!problem"
      :autocomplete="type === 'password' ? 'new-password' : 'off'"
    >
    <small v-if="problem" class="error">{{ problem }}</small>
  </label>
</template>
