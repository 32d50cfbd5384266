<script setup lang="ts">
// What was typed here before and never sent.
import type { Draft } from '../shared/drafts'
import { dateTime, t } from '../shared/i18n'

defineProps<{ draft: Draft }>()
const emit = defineEmits<{ restore: []; discard: [] }>()
</script>

<template>
  <p class="note row draft">
    {{ t('form.draft', { time: dateTime(draft.saved_at) }) }} <b class="grow">{{ draft.data.title ?? draft.data.note }}</b>
    <el-button size="small" type="primary" @click="emit('restore')">{{ t('form.restore') }}</el-button>
    <el-button size="small" @click="emit('discard')">{{ t('form.discard') }}</el-button>
  </p>
</template>

<style scoped>
.draft { margin-bottom: 12px; }
</style>
