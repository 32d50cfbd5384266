<script setup lang="ts">
// The office's reply templates, below a long text of a step.
import { nextTick } from 'vue'
import PhrasePicker from '../shared/conversation/PhrasePicker.vue'

/** `field` is the id of the text's control. */
const props = defineProps<{ field: string }>()
const text = defineModel<string>()
const back = () => nextTick(() => document.getElementById(props.field)?.focus())
</script>

<template>
  <div class="step-phrases"><PhrasePicker v-model="text" @picked="back" /></div>
</template>

<style scoped>
.step-phrases { width: 100%; padding-top: 4px; }
.step-phrases :deep(.menu-button > .btn) { padding: 0 4px; border: 0; }
/* The menu opens over its text, within the dialog's body. */
.step-phrases :deep(.menu-button .menu) { max-height: 9.5rem; }
</style>
