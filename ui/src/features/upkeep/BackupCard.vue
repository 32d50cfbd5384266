<script setup lang="ts">
// The backup that the box makes every night: where to, when, how many stay,
// and how the last one went.
import { computed, onBeforeUnmount, onMounted, reactive, ref } from 'vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import LoadState from '../../kit/LoadState.vue'
import NumberInput from '../../kit/NumberInput.vue'
import { api, fieldErrors } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { size } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import TownshipBackups from './TownshipBackups.vue'
import { t } from './words'

const calm = 15_000
const busyPause = 1_000 // while one is made
const emit = defineEmits<{ done: [] }>()
const form = reactive({ dir: '', hour: 2, keep: 14, own_disk: false })
/** same tells that the directory is on the disk of the data. */
const same = ref(false)
let touched = false
const formOf = ({ dir, hour, keep, own_disk }: typeof form) => ({ dir, hour, keep, own_disk })
const values = computed({ get: () => formOf(form), set: (to) => Object.assign(form, to) })
const basis = useBasis(values, async (version) => formOf(await api.get('/backup', { version })))
const { data, problem, trace, load } = useResource(async () => {
  const version = ref('')
  const n = await api.get('/backup', { version })
  if (!touched) basis.fill(formOf(n), version.value)
  if (!touched) same.value = n.own_disk
  return n
})
const { busy, problem: refused, run } = useTask()
let timer = 0
async function refresh() {
  clearTimeout(timer)
  const before = data.value?.made_at
  await load()
  if (data.value?.made_at !== before) emit('done')
  timer = window.setTimeout(refresh, data.value?.running ? busyPause : calm)
}
onMounted(() => { timer = window.setTimeout(refresh, busyPause) })
onBeforeUnmount(() => clearTimeout(timer))

function choose(place: string) {
  form.dir = place
  touched = true
}
const save = () => run(async () => {
  await basis.save((version) => api.put('/backup', { body: { ...form, dir: form.dir.trim() }, version })).catch((e: unknown) => {
    same.value ||= form.own_disk || 'own_disk' in fieldErrors(e)
    throw e
  })
  touched = false
  await refresh()
})
const now = () => run(async () => {
  await api.post('/backup')
  await refresh()
})
const reset = () => run(async () => {
  await api.del('/backup')
  touched = same.value = false
  await refresh()
})
</script>

<template>
  <section id="backup" class="card">
    <h2>{{ t('backup.title') }}</h2>
    <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
    <form v-else class="stack" @submit.prevent="save" @input="touched = true">
      <p role="status">
        <b :class="data.ok ? 'green' : 'amber'"><span aria-hidden="true">{{ data.ok ? '✓' : '▲' }}</span> {{ data.text }}</b>
        <span v-if="data.running"> {{ t('backup.running') }}</span>
      </p>
      <p v-if="data.name" class="soft small">
        {{ t('backup.last', { name: data.name, size: size(data.bytes ?? 0), dir: data.where ?? data.dir }) }}
      </p>
      <div class="row fields">
        <label for="backup-dir">{{ t('backup.dir') }}</label>
        <input id="backup-dir" v-model="form.dir" class="input dir" :placeholder="t('backup.auto')" autocomplete="off">
        <label for="backup-hour">{{ t('backup.hour') }}</label>
        <NumberInput id="backup-hour" v-model="form.hour" :min="0" :max="23" />
        <label for="backup-keep">{{ t('backup.keep') }}</label>
        <NumberInput id="backup-keep" v-model="form.keep" :min="1" :max="400" />
      </div>
      <p v-if="data.places.length" class="row soft small">
        {{ t('backup.places') }}
        <button v-for="place in data.places" :key="place" type="button" class="btn small" @click="choose(place)">{{ place }}</button>
      </p>
      <label v-if="same" class="check"><input v-model="form.own_disk" type="checkbox">{{ t('backup.ownDisk') }}</label>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p class="row">
        <button type="submit" class="btn main" :disabled="busy">{{ t('backup.save') }}</button>
        <button type="button" class="btn" :disabled="busy || data.running" @click="now">{{ t('backup.now') }}</button>
        <ConfirmButton v-if="data.dir" :disabled="busy" :text="t('backup.reset')" :question="t('backup.resetSure')" @confirm="reset" />
      </p>
      <p class="soft small">{{ t('backup.hint') }}</p>
    </form>
    <TownshipBackups />
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.fields { flex-wrap: wrap; }
.dir { width: 300px; }
.fields [type=number] { width: 100px; }
</style>
