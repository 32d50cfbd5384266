<script setup lang="ts">
// Where the networks are apart, a stick goes between box and portal.
import { ref } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { Answer } from '../../shared/api'
import { t } from './words'

const brought = ref<Answer<'/window/stick', 'put'>>()
const { busy, problem, run } = useTask()
function read(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  if (!file) return
  brought.value = undefined
  void run(async () => {
    brought.value = await api.put('/window/stick', { file: { data: file, type: 'application/octet-stream' } })
  }).finally(() => { input.value = '' }) // so that the same one can be chosen again
}
</script>

<template>
  <section class="card">
    <h2>{{ t('stick') }}</h2>
    <p class="soft">{{ t('stickHow') }}</p>
    <p class="row">
      <label class="btn main" :aria-busy="busy">
        {{ t('stickRead') }}
        <input type="file" class="unseen" accept=".messages" :disabled="busy" @change="read">
      </label>
      <a class="btn" href="/api/v1/window/stick" download>{{ t('stickWrite') }}</a>
    </p>
    <p v-if="brought" role="status">{{ t('stickDone', { entered: brought.entered, known: brought.known }) }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
</template>

<style scoped>
section { display: grid; gap: 10px; max-width: 760px; }
.unseen { position: absolute; width: 1px; height: 1px; opacity: 0; }
label:focus-within { outline: 2px solid var(--brand); outline-offset: 2px; }
</style>
