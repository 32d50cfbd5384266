<script setup lang="ts">
// The password of a hand-off package. It is shown as typed, because the sender has to pass it on.
import { t } from './words'

const password = defineModel<string>({ required: true })
</script>

<template>
  <div>
    <label class="field">
      {{ t('packagePassword') }}
      <input v-model="password" pattern="[!-~]{12,64}" :title="t('packagePasswordRule')" autocomplete="off" spellcheck="false">
    </label>
    <p class="soft small">{{ t('packagePasswordRule') }} {{ t('packagePasswordHint') }}</p>
  </div>
</template>
