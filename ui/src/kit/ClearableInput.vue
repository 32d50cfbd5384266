<script setup lang="ts">
// A text input with a button that empties it, which Firefox does not offer. The class goes to the frame, all else to the input.
import { useTemplateRef } from 'vue'
import { t } from '../shared/i18n'

defineOptions({ inheritAttrs: false })
const text = defineModel<string | undefined>({ required: true })
const input = useTemplateRef('input')
function clear() {
  text.value = ''
  input.value?.focus()
}
</script>

<template>
  <span class="input-frame" :class="$attrs.class">
    <input ref="input" v-model="text" autocomplete="off" v-bind="{ ...$attrs, class: 'input' }">
    <button v-if="text" type="button" class="input-end" tabindex="-1" :aria-label="t('input.clear')" @click="clear">✕</button>
  </span>
</template>
