<script setup lang="ts">
// The administrator says from a sample what a system's columns and words mean, and sees how they will be read.
import { computed, ref, watch } from 'vue'
import ColumnMapping from '../../forms/ColumnMapping.vue'
import FilePick from '../../forms/FilePick.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/format'
import { useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { ticketFiles } from './exchange'
import { choose, linesOf, settled, stored, withMeaning } from './mapping'
import type { System } from './presets'
import { useSystemSave } from './stored'
import { t } from './words'

const props = defineProps<{ system: System; tick: number }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const path = { id: props.system.id }
const from = ref<'upload' | 'latest'>('latest')
const settings = ref({ ...props.system.settings })
const saveSettings = useSystemSave(props.system, settings)
const columns = computed({ get: () => linesOf(settings.value), set: (to) => Object.assign(settings.value, stored(to)) })
const words = computed({ get: () => settings.value.words_in ?? [], set: (to) => { settings.value.words_in = to } })
const read = ref<components['schemas']['TicketMapping']>()
const { busy, problem, run } = useTask()

async function preview() {
  const body = { from: from.value, ...stored(columns.value), words_in: words.value }
  read.value = await api.post('/systems/{id}/tickets/preview', { path, body })
}
const change = (what: () => unknown) => run(async () => {
  await what()
  await preview()
})
void run(preview)
// Until there is a sample, the screen waits for the system's first request.
watch(() => props.tick, () => { if (!read.value?.at && !busy.value && !problem.value) void run(preview) })

const upload = ([picked]: File[]) => change(async () => {
  const file = { data: picked, type: 'application/octet-stream' }
  await api.post('/systems/{id}/tickets/sample', { path, query: { name: picked.name }, file })
  from.value = 'upload'
})
const useLatest = () => change(() => { from.value = 'latest' })
const map = (index: number, field: string) => change(() => { columns.value = choose(columns.value, read.value!.columns, index, field) })
const explain = (key: string, meaning: string) => change(() => { words.value = withMeaning(words.value, key, meaning) })
const proposed = computed(() => read.value?.columns.filter((c) => !c.field && c.proposed) ?? [])
const acceptAll = () => change(() => {
  columns.value = proposed.value.reduce((lines, c) => withMeaning(lines, c.header, c.proposed!), columns.value)
})
const save = () => run(async () => {
  await saveSettings(() => ({ ...settings.value, ...stored(settled(columns.value, read.value!.columns)) })).catch(async (e: unknown) => {
    await preview() // It may show somebody else's changes now.
    throw e
  })
  emit('saved')
  emit('close')
})
</script>

<template>
  <ModalDialog :title="`${system.settings.name} · ${t('mapTickets')}`" wide @close="emit('close')">
    <div class="pile">
      <p class="row">
        <FilePick :text="t('sampleUpload')" :accept="`${ticketFiles},.json`" :primary="!read?.at" :disabled="busy" @pick="upload" />
        <button type="button" class="btn" :disabled="busy" @click="useLatest">{{ t('sampleLatest') }}</button>
        <button v-if="proposed.length > 1" type="button" class="btn" :disabled="busy" @click="acceptAll">
          {{ t('acceptProposals', { n: proposed.length }) }}
        </button>
      </p>
      <template v-if="read">
        <p class="soft">
          {{ !read.at ? t('sampleNone') : t(from === 'upload' ? 'sampleIsUpload' : 'sampleIsLatest', { time: shortTime(read.at) }) }}
        </p>
        <ColumnMapping
          v-if="read.columns.length" :fields="read.fields" :columns="read.columns" :leave="t('intoNote')" :disabled="busy" @choose="map"
        />
        <fieldset v-if="read.words.length" class="across">
          <legend>{{ t('theirWords') }}</legend>
          <label v-for="w in read.words" :key="w.key" class="field">
            <span :class="{ amber: !w.meaning }">{{ w.meaning ? '' : '▲' }} {{ w.title }}</span>
            <select :value="w.meaning" :disabled="busy" @change="explain(w.key, ($event.target as HTMLSelectElement).value)">
              <option value="" disabled>{{ t('whatItMeans') }}</option>
              <option v-for="c in w.choices" :key="c.key" :value="c.key">{{ c.title }}</option>
            </select>
          </label>
        </fieldset>
        <p v-for="why in read.refused" :key="why" class="note">▲ {{ why }}</p>
      </template>
    </div>
    <template #footer>
      <span v-if="problem" class="error grow" role="alert">{{ problem }}</span>
      <span v-else-if="read?.missing.length" class="amber grow" role="status">
        ▲ {{ t('stillMissing', { fields: read.missing.join(t('mark.and')) }) }}
      </span>
      <span v-else-if="read?.taken" class="green grow" role="status">✓ {{ t('sampleTaken', { n: read.taken }) }}</span>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn main" :disabled="busy || !read || read.missing.length > 0" @click="save">{{ t('save') }}</button>
    </template>
  </ModalDialog>
</template>

<style scoped src="./door.css" />
