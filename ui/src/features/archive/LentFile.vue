<script setup lang="ts">
// The answer to the reader's request: the lent file, or why there is none. Each load is logged as a look, so nothing reloads by itself.
import { onMounted, ref, watch } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api, download } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { date } from '../../shared/format'
import { useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ request: Schemas['FileRequest'] }>()
const emit = defineEmits<{ close: [] }>()
const file = ref<Schemas['FileReading']>()
const { busy, problem, run } = useTask()
const load = () => run(async () => {
  file.value = undefined
  file.value = await api.post('/archive/requests/{id}/reading', { path: { id: props.request.id } })
})
onMounted(load)
watch(() => props.request.state, load)
const save = (hash: string) => run(() => download(`/archive/requests/${props.request.id}/scan`, { hash }))
</script>

<template>
  <ModalDialog :title="request.title" :wide="request.state === 'lent'" @close="emit('close')">
    <div class="pile" tabindex="0" role="region" :aria-label="t('read')">
      <p v-if="request.until" class="note">{{ t('lentNote', { town: request.township, day: date(request.until) }) }}</p>
      <p v-else><b>{{ t(`state.${request.state}`, { day: '' }) }}</b></p>
      <p v-if="request.answer" class="wrap">{{ request.township }} {{ request.decider }}{{ t('mark.colon') }}{{ request.answer }}</p>
      <p v-if="problem" class="error" role="alert">
        {{ problem }} <button v-if="!file" type="button" class="btn small" :disabled="busy" @click="load">{{ t('again') }}</button>
      </p>
      <section v-for="(section, i) in file?.sections" :key="i">
        <h3>{{ section.title }}</h3>
        <dl>
          <template v-for="(line, n) in section.lines" :key="n">
            <dt class="soft">{{ line.title }}</dt>
            <dd class="wrap">{{ line.text }}</dd>
          </template>
        </dl>
      </section>
      <section v-if="file?.scans.length || file?.left">
        <h3>{{ t('scans') }}</h3>
        <p class="chips">
          <button v-for="s in file.scans" :key="s.hash" type="button" class="btn small" :disabled="busy" @click="save(s.hash)">
            {{ s.name }}
          </button>
        </p>
        <p v-if="file.left" class="amber">{{ t('scansLeft', { n: file.left, town: request.township }) }}</p>
      </section>
    </div>
  </ModalDialog>
</template>

<style scoped>
h3 { margin: 0 0 6px; padding-bottom: 4px; border-bottom: 1px solid var(--line); font-size: 15px; }
dl { display: grid; grid-template-columns: minmax(6em, 11em) minmax(0, 1fr); gap: 4px 12px; margin: 0; }
dd { margin: 0; }
</style>
