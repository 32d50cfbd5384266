<script setup lang="ts">
// A control with its label above it and its error below it. `control` is the id of the control; a group names itself instead.
// The class `is-error` is how a refused form finds the field (shared/mistakes.ts).
defineProps<{ label?: string; control?: string; required?: boolean; error?: string; aside?: string }>()
</script>

<template>
  <div class="form-field" :class="{ 'is-error': error }">
    <component :is="control ? 'label' : 'span'" v-if="label" class="field-label" :for="control">
      <span :class="{ required }">{{ label }}</span> <small v-if="aside" class="aside">{{ aside }}</small>
    </component>
    <div class="control">
      <slot />
      <p v-if="error" class="field-error" role="alert">{{ error }}</p>
    </div>
  </div>
</template>

<style scoped>
.form-field { min-width: 0; line-height: 1.5; }
.field-label { display: table; margin-bottom: 4px; font-weight: 600; }
.required::after { content: '\a0*'; color: var(--red); }
.aside { margin-left: 6px; color: var(--amber); font-size: 13px; font-weight: 400; line-height: 1; }
.control { position: relative; }
.field-error { width: 100%; padding-top: 4px; color: var(--red); font-size: 13px; line-height: 1.4; }
</style>
