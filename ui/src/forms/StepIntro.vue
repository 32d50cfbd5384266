<script setup lang="ts">
// What the form of a step says before its fields: which matter it is, what is to be checked, and what follows.
import { say, t } from '../shared/i18n'
import type { Action, Field, Value } from '../shared/types'

defineProps<{ about: string; action: Action; accusing?: string; danger?: string; reviewed: { field: Field; value: Value }[] }>()
</script>

<template>
  <p class="soft wrap">{{ about }}</p>
  <p v-if="action.hint" class="note">{{ action.hint }}</p>
  <p v-if="danger" class="error">▲ {{ danger }}</p>
  <p v-if="accusing" class="note">◆ {{ accusing }}</p>
  <p v-if="action.effect === 'erase'" class="error final">{{ t('step.erases') }}</p>
  <dl v-for="{ field, value } in reviewed" :key="field.key" class="reviewed">
    <dt class="soft small">{{ say(field.title) }}</dt>
    <dd class="wrap">{{ value.hidden ? t('record.hidden') : (value.text ?? value.v) }}</dd>
  </dl>
</template>

<style scoped>
.reviewed { padding: 8px 12px; border-radius: 4px; background: var(--inset); }
</style>
