<script setup lang="ts">
// A message of a sensor platform, in which the administrator picks what is what.
import { computed, ref, shallowRef, watch } from 'vue'
import ColumnMapping from '../../forms/ColumnMapping.vue'
import { api, fieldErrors } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { shortTime } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import LinesField from './LinesField.vue'
import type { System } from './presets'
import { useSystemSave } from './stored'
import { t } from './words'

const props = defineProps<{ system: System; tick: number }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const path = { id: props.system.id }
const settings = ref({ ...props.system.settings })
const change = useSystemSave(props.system, settings)
const list = (key: 'signal_paths' | 'alarm_words' | 'normal_words') =>
  computed({ get: () => settings.value[key] ?? [], set: (to) => { settings.value[key] = to } })
const paths = list('signal_paths')
const alarmWords = list('alarm_words')
const normalWords = list('normal_words')
const mapping = () => ({ signal_paths: paths.value, alarm_words: alarmWords.value, normal_words: normalWords.value })
// A busy platform keeps sending, so the rows and their preview stay those of one message until the person asks for another.
let wanted: string | undefined
const { data, problem: unread, load } = useResource(
  () => api.post('/systems/{id}/signals/preview', { path, query: { sample: wanted }, body: mapping() }), [paths, alarmWords, normalWords])
watch(() => props.tick, () => { if (!data.value?.at) void load() })
const sample = shallowRef<Schemas['SignalPreview'] | null>(null) // Its rows keep their order while fields are chosen.
watch(data, (preview) => {
  wanted = preview?.sample
  if (!sample.value?.at || sample.value.sample !== wanted) sample.value = preview
})
function show(id?: string) {
  wanted = id
  void load()
}

// What a LoRaWAN server says about the transmission.
const radio = /^(rxInfo|txInfo|deviceInfo\.|topic#)|^(deduplicationId|devAddr|adr|dr|fCnt|fPort|confirmed|data|regionConfigId)$/
const nameOf = (s: Schemas['SignalSample']) => [shortTime(s.at), ...s.paths.filter((p) => !radio.test(p)).slice(0, 2)].join(' · ')
const showRadio = ref(false)
const radioRows = computed(() => {
  const all = sample.value?.columns ?? []
  return all.some((c) => c.header === 'deviceInfo.devEui') ? all.filter((c) => radio.test(c.header) && !c.field && !c.proposed) : []
})

type Column = Schemas['MappingColumn']
const pathOf = (line: string) => line.slice(0, line.lastIndexOf('='))
const fieldOf = (column: Column) => paths.value.find((line) => pathOf(line) === column.header)?.slice(column.header.length + 1) ?? ''
const columns = computed(() => (sample.value?.columns ?? [])
  .filter((c) => showRadio.value || fieldOf(c) || !radioRows.value.includes(c)).map((c) => ({ ...c, field: fieldOf(c) })))
const proposed = computed(() => columns.value.filter((c) => !c.field && c.proposed))
function choose(column: Column, field = '') {
  paths.value = [...paths.value.filter((line) => pathOf(line) !== column.header), ...(field ? [`${column.header}=${field}`] : [])]
}

const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const save = () => run(async () => {
  await change().catch((e: unknown) => {
    errors.value = fieldErrors(e)
    throw e
  })
  emit('saved')
  emit('close')
})
</script>

<template>
  <form class="pile" :aria-label="t('mapSignals')" @submit.prevent="save">
    <template v-if="data && sample">
      <p class="row">
        <span class="grow wrap">{{ sample.at ? t('signals.received', { time: shortTime(sample.at) }) : t('signals.waiting') }}</span>
        <button v-if="proposed.length" type="button" class="btn" @click="proposed.forEach((c) => choose(c, c.proposed))">
          {{ t('signals.accept') }}
        </button>
        <button type="button" class="btn" @click="show()">{{ t('signals.newest') }}</button>
      </p>
      <p v-if="data.samples && data.samples.length > 1" class="row samples" role="group" :aria-label="t('signals.samples')">
        <span class="soft">{{ t('signals.samples') }}</span>
        <button
          v-for="s in data.samples" :key="s.id" type="button" class="btn small" :class="{ main: s.id === data.sample }"
          :aria-pressed="s.id === data.sample" @click="show(s.id)"
        >
          {{ nameOf(s) }}
        </button>
      </p>
      <ColumnMapping
        v-if="columns.length" :fields="data.fields" :columns="columns" :leave="t('signals.leave')" :disabled="busy"
        @choose="(index, field) => choose(columns[index], field)"
      />
      <label v-if="radioRows.length" class="row">
        <input v-model="showRadio" type="checkbox"> {{ t('signals.radio', { n: radioRows.length }) }}
      </label>
      <div v-if="columns.some((c) => c.field === 'alarm')" class="across">
        <LinesField
          v-model="alarmWords" :label="t('signals.alarmWords')" example=""
          :hint="t('signals.alarmHint')" :problem="errors.alarm_words"
        />
        <LinesField
          v-model="normalWords" :label="t('signals.normalWords')" example=""
          :hint="t('signals.normalHint')" :problem="errors.normal_words"
        />
      </div>
      <div v-if="data.at" role="status">
        <h3>{{ t('signals.read') }}</h3>
        <p v-for="(signal, i) in data.signals" :key="i" class="wrap">{{ signal }}</p>
        <p v-for="why in data.problems" :key="why" class="note">▲ {{ why }}</p>
      </div>
    </template>
    <p v-if="problem || unread" class="error" role="alert">{{ errors.signal_paths || problem || unread }}</p>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy || !data">{{ t('signals.save') }}</button>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
    </p>
  </form>
</template>

<style scoped src="./door.css" />
<style scoped>
.samples { flex-wrap: wrap; }
</style>
