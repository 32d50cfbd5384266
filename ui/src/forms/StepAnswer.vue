<script setup lang="ts">
// The text of a step that outsiders read, for the console and the phone.
import type { Action } from '../shared/types'
import StepPhrases from './StepPhrases.vue'

const { error = '' } = defineProps<{ declared: NonNullable<Action['answer']>; error?: string }>()
const id = 'step-answer'
const text = defineModel<string>()
</script>

<template>
  <div class="outward" :class="{ 'is-error': error }">
    <label :for="id">{{ declared.title }}<b v-if="declared.required" class="red"> *</b></label>
    <textarea
      :id="id" v-model="text" rows="3" lang="zh-CN" maxlength="8000" :required="declared.required" :aria-invalid="!!error"
      :aria-describedby="`${id}-hint`"
    />
    <p :id="`${id}-hint`" class="small" :class="error ? 'red' : 'soft'">{{ error || declared.hint }}</p>
    <StepPhrases v-model="text" :field="id" />
  </div>
</template>

<style scoped>
.outward { grid-column: 1 / -1; padding: 8px 12px; border-left: 3px solid var(--brand); border-radius: 4px; background: var(--inset); }
label { font-weight: 600; }
textarea {
  display: block; box-sizing: border-box; width: 100%; margin: 4px 0; padding: 6px 10px; border: 1px solid var(--soft); border-radius: 4px;
  background: var(--card); color: inherit; font: inherit; resize: vertical;
}
</style>
