<script setup lang="ts">
// Copies a link, also over plain HTTP, where browsers offer no clipboard API. If that fails, the link is shown.
import { ref } from 'vue'
import { t } from './words'

const props = defineProps<{ link: string }>()
const copied = ref<boolean>()
function copy() {
  const field = document.body.appendChild(document.createElement('textarea'))
  const focused = document.activeElement as HTMLElement | null
  field.style.position = 'fixed'
  field.readOnly = true
  field.value = props.link
  field.select()
  copied.value = document.execCommand('copy')
  field.remove()
  focused?.focus()
}
</script>

<template>
  <input v-if="copied === false" readonly :value="link" :aria-label="t('copyLink')">
  <button v-else type="button" class="btn" aria-live="polite" @click="copy">{{ t(copied ? 'linkCopied' : 'copyLink') }}</button>
</template>
