<script setup lang="ts">
// What became of an erased record's content, and what is still to confirm.
import { dateTime, t } from './i18n'
import type { Erasure } from './types'

defineProps<{ erasure: Erasure }>()
</script>

<template>
  <section class="note erasure">
    <p>
      <b>{{ erasure.at ? t('record.erased', { at: dateTime(erasure.at) }) : t('record.erasing') }}</b>
      {{ erasure.confirm.length ? '' : `✓ ${t('record.erasedWhole')}` }}
    </p>
    <template v-if="erasure.confirm.length">
      <p>{{ t('record.toConfirm') }}</p>
      <ul><li v-for="c in erasure.confirm" :key="c.text">{{ c.text }}</li></ul>
    </template>
  </section>
</template>

<style scoped>
ul { padding-left: 22px; }
</style>
