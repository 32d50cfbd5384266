<script setup lang="ts">
// A key is seen once.
import { ref } from 'vue'
import { copyTextOf } from '../../shared/copy'
import type { components } from '../../shared/schema'
import { t } from './words'

defineProps<{ given: components['schemas']['SystemKey']; signs: boolean }>()
const emit = defineEmits<{ close: [] }>()
const base = `${location.origin}/api/v1`
const key = ref<HTMLElement>()
const copied = ref<boolean>()
</script>

<template>
  <section class="card pile key" role="status">
    <h2>✓ {{ t('keyOnce') }}</h2>
    <table class="data">
      <tbody>
        <tr><th scope="row">{{ t('base') }}</th><td><code>{{ base }}</code></td></tr>
        <tr><th scope="row">{{ t('key') }}</th><td><code id="system-key" ref="key">{{ given.key }}</code></td></tr>
        <tr v-if="signs"><th scope="row">{{ t('signing') }}</th><td><code>{{ given.signing }}</code></td></tr>
      </tbody>
    </table>
    <p class="row">
      <button type="button" class="btn" @click="copied = copyTextOf(key!)">{{ t('keyCopy') }}</button>
      <button type="button" class="btn main" @click="emit('close')">{{ t('keyKept') }}</button>
      <span v-if="copied !== undefined" class="small" :class="copied ? 'green' : 'amber'">
        {{ t(copied ? 'keyCopied' : 'keyNotCopied') }}
      </span>
    </p>
  </section>
</template>

<style scoped src="./door.css" />
<style scoped>
.key { border: 2px solid var(--brand); }
</style>
