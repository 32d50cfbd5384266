<script setup lang="ts">
// The one shape of "print". It opens the sheet at `href`, or prints the page itself. `word` is the same sheet as a Word file.
import { t } from '../shared/i18n'

defineProps<{ href?: string; word?: string; text?: string; main?: boolean }>()
const print = () => window.print()
</script>

<template>
  <span class="print noprint">
    <a v-if="href" class="btn" :class="{ main }" :href="href" target="_blank" rel="noopener">{{ text ?? t('record.print') }}</a>
    <button v-else type="button" class="btn" :class="{ main }" @click="print">{{ text ?? t('record.print') }}</button>
    <a v-if="word" class="btn" :href="word" download>Word</a>
  </span>
</template>

<style scoped>
.print { display: inline-flex; flex-wrap: wrap; gap: 8px; }
</style>
