<script setup lang="ts">
// What was typed here before and never sent.
import type { Draft } from '../shared/drafts'
import { dateTime, t } from '../shared/i18n'

defineProps<{ draft: Draft }>()
const emit = defineEmits<{ restore: []; discard: [] }>()
</script>

<template>
  <p class="note row draft">
    <span class="what">{{ t('form.draft', { time: dateTime(draft.saved_at) }) }} <b>{{ draft.data.title ?? draft.data.note }}</b></span>
    <button type="button" class="btn main" @click="emit('restore')">{{ t('form.restore') }}</button>
    <button type="button" class="btn" @click="emit('discard')">{{ t('form.discard') }}</button>
  </p>
</template>

<style scoped>
.what { flex: 1 1 240px; overflow-wrap: anywhere; }
</style>
