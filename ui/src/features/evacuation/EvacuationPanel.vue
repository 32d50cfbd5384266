<script setup lang="ts">
// The desk chooses the zones to evacuate, follows the ticks, and ticks for whoever telephones.
import { ref } from 'vue'
import { api } from '../../shared/api'
import { serverNow } from '../../shared/live'
import { useResource, useTask } from '../../shared/resource'
import HouseholdList from './HouseholdList.vue'
import { progress, type List, type Tick } from './lists'
import { t } from './words'

const props = defineProps<{ record: string; closed?: boolean }>()
const fiveSeconds = () => (props.closed ? 0 : Math.floor(serverNow.value / 5000)) // The event stream does not tell of lists.
const { data, problem: unread, load } = useResource(() => api.get('/evacuations', { query: { record: props.record } }), [
  () => props.record, fiveSeconds,
])
const zones = ref<string[]>([])
const { busy, problem, run } = useTask()
const begin = () => run(async () => {
  await api.post('/evacuations', { body: { record: props.record, zones: zones.value } })
  zones.value = []
  await load()
})
const tick = (list: List, body: Tick) => run(async () => {
  await api.post('/evacuations/{id}/ticks', { path: { id: list.id }, body })
  await load()
})
</script>

<template>
  <section v-if="unread || data?.items.length || data?.zones.length" class="card pile evacuation">
    <h2>{{ t('title') }}</h2>
    <details v-for="list in data?.items" :key="list.id">
      <summary>
        <b>{{ list.village }} {{ list.title }}</b>
        <span :class="progress(list).left ? 'amber' : 'green'">{{ t('progress', progress(list)) }}</span>
        <span v-if="progress(list).refusing" class="tag red">▲ {{ t('refusing', { n: progress(list).refusing }) }}</span>
      </summary>
      <HouseholdList :list="list" :readonly="closed" @tick="tick(list, $event)" />
    </details>
    <fieldset v-if="data?.zones.length">
      <legend class="soft">{{ t('zones') }}</legend>
      <label v-for="z in [...data.zones].sort((a, b) => Number(!!b.near) - Number(!!a.near))" :key="z.id">
        <input v-model="zones" type="checkbox" :value="z.id"> {{ t('zone', { village: z.village, title: z.title, n: z.households }) }}
      </label>
      <button type="button" class="btn" :disabled="busy || !zones.length" @click="begin">{{ t('begin') }}</button>
    </fieldset>
    <p v-if="problem || unread" class="error" role="alert">{{ problem || unread }}</p>
    <p class="soft small">{{ t('purpose') }}</p>
  </section>
</template>

<style scoped>
summary { padding: 6px 0; cursor: pointer; }
summary > * { margin-right: 10px; }
fieldset { margin: 0; padding: 0; border: 0; }
label { display: inline-flex; gap: 6px; align-items: center; min-height: 32px; margin-right: 16px; }
</style>
