<script setup lang="ts">
// The deadline of a row: its own, or else its matter's clock.
import ClockTag from '../shared/ClockTag.vue'
import { date, hourMinute } from '../shared/i18n'
import { serverNow } from '../shared/live'
import type { InboxRow } from './rows'
import { t } from './words'

defineProps<{ row: InboxRow }>()
</script>

<template>
  <ClockTag v-if="!row.due_at && row.record?.clock" :clock="row.record.clock" />
  <template v-else-if="row.due_at">
    <b v-if="row.due_at <= serverNow" class="red" :title="date(row.due_at)">● {{ t('inbox.late') }}</b>
    <b v-else-if="date(row.due_at) === date(serverNow)" class="amber">{{ t('inbox.todayAt', { time: hourMinute(row.due_at) }) }}</b>
    <span v-else class="num">{{ date(row.due_at) }}</span>
  </template>
</template>
