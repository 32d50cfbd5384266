<script setup lang="ts">
// A password input with a button that shows what was typed. Tab passes the button by. Attributes go to the input.
import { ref } from 'vue'
import { t } from '../shared/i18n'

defineOptions({ inheritAttrs: false })
const password = defineModel<string>({ required: true })
const shown = ref(false)
</script>

<template>
  <span class="input-frame">
    <input v-model="password" class="input" :type="shown ? 'text' : 'password'" v-bind="$attrs">
    <button
      v-if="password" type="button" class="input-end" tabindex="-1" :aria-label="t('input.show')" :aria-pressed="shown"
      @mousedown.prevent @click="shown = !shown"
    >
      <svg viewBox="0 0 20 20" width="18" height="18" fill="none" stroke="currentColor" stroke-width="1.5" aria-hidden="true">
        <path d="M1.5 10Q10 -1 18.5 10Q10 21 1.5 10Z" /><circle cx="10" cy="10" r="2.5" /><path v-if="!shown" d="M3 17L17 3" />
      </svg>
    </button>
  </span>
</template>
