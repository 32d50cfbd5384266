<script setup lang="ts">
// The button on a card that puts its row off. That needs the box, so it is not offered without a signal.
import { nameOf, type InboxRow } from '../inbox/rows'
import { t } from '../inbox/words'
import { lost } from '../shared/live'

defineProps<{ row: InboxRow }>()
</script>

<template>
  <button v-if="!row.pinned && !lost" type="button" class="btn link" :aria-label="t('inbox.putOffOne', { what: nameOf(row) })">
    {{ t('inbox.putOff') }}
  </button>
</template>

<style scoped>
.btn { position: relative; justify-self: end; }
</style>
