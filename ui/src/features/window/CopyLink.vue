<script setup lang="ts">
// Copies a link. If that fails, the link is shown.
import { ref } from 'vue'
import { copyTextOf } from '../../shared/copy'
import { t } from './words'

defineProps<{ link: string }>()
const field = ref<HTMLInputElement>()
const copied = ref<boolean>()
</script>

<template>
  <input
    ref="field" readonly :value="link" :aria-label="t('copyLink')"
    v-bind="copied === false ? {} : { class: 'sr', tabindex: -1, 'aria-hidden': true }"
  >
  <button v-if="copied !== false" type="button" class="btn" aria-live="polite" @click="copied = copyTextOf(field!)">
    {{ t(copied ? 'linkCopied' : 'copyLink') }}
  </button>
</template>
