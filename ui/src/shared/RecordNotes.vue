<script setup lang="ts">
// What the box wants the reader of a matter to know, each with the button that settles it.
import { api } from './api'
import { useTask } from './resource'
import type { RecordView } from './types'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ done: [] }>()
const { busy, problem, run } = useTask()

const take = (step: string) => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: props.record.id, step }, body: {} })
  emit('done')
})
</script>

<template>
  <p v-for="(note, i) in record.notes ?? []" :key="i" class="row" :class="note.urgent ? 'error' : 'note'" role="status">
    <span class="text wrap">▲ {{ note.text }}</span>
    <button v-if="note.button" type="button" class="btn" :disabled="busy" @click="take(note.button.step)">{{ note.button.title }}</button>
  </p>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
</template>

<style scoped>
.text { flex: 1 1 16em; }
</style>
