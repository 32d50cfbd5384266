<script setup lang="ts">
// A key is seen once.
import type { components } from '../../shared/schema'
import { t } from './words'

defineProps<{ given: components['schemas']['SystemKey']; signs: boolean }>()
const emit = defineEmits<{ close: [] }>()
const base = `${location.origin}/api/v1`
</script>

<template>
  <section class="card pile key" role="status">
    <h2>✓ {{ t('keyOnce') }}</h2>
    <table class="data">
      <tbody>
        <tr><th scope="row">{{ t('base') }}</th><td><code>{{ base }}</code></td></tr>
        <tr><th scope="row">{{ t('key') }}</th><td><code id="system-key">{{ given.key }}</code></td></tr>
        <tr v-if="signs"><th scope="row">{{ t('signing') }}</th><td><code>{{ given.signing }}</code></td></tr>
      </tbody>
    </table>
    <p><button type="button" class="btn main" @click="emit('close')">{{ t('keyKept') }}</button></p>
  </section>
</template>

<style scoped src="./door.css" />
<style scoped>
.key { border: 2px solid var(--brand); }
</style>
