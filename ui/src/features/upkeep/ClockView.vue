<script setup lang="ts">
// The time source of the box, and how its clock stands to it.
import { computed, ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { offset } from '../../shared/clock'
import ClockCompare from '../../shared/ClockCompare.vue'
import ClockSource from '../../shared/ClockSource.vue'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { dateTime } from '../../shared/i18n'
import { setServerTime } from '../../shared/live'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const source = ref<'' | 'ntp' | 'own'>('')
const server = ref('')
const compared = ref(false)
const choice = computed({
  get: () => ({ source: source.value, server: server.value.trim() }),
  set: (to) => { ({ source: source.value, server: server.value } = to) },
})
const basis = useBasis(choice, async (version) => {
  const s = await api.get('/clock', { version })
  return { source: s.source as typeof source.value, server: s.server }
})
const { data, problem, trace, load } = useResource(async () => {
  await basis.load()
  const s = await api.get('/clock')
  setServerTime(s.server_time)
  return s
})
const { busy, problem: refused, run } = useTask()
const save = () =>
  run(async () => {
    if (!source.value) return
    const body = { source: source.value, server: server.value.trim(), compared: compared.value, browser_time: Date.now() }
    await basis.save((version) => api.put('/clock', { body, version }))
    compared.value = false
    await load()
  })
</script>

<template>
  <PageHead :hint="t('clockset.hint')" />
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" @retry="load" /></div>
  <form v-else class="card stack" @submit.prevent="save">
    <CountySetting of="/clock" :after="data" @applies="load" />
    <ClockCompare :ok="data.ok" :text="data.text" />
    <p v-if="data.measured" class="soft">
      {{ dateTime(data.measured.at) }} {{ offset(data.measured.offset_ms, data.measured.uncertain_ms) }}
    </p>
    <p v-if="data.problem" class="amber">▲ {{ data.problem }}</p>
    <p v-if="data.compared_at" class="soft">{{ t('clockset.compared') }} <time>{{ dateTime(data.compared_at) }}</time></p>
    <ClockSource v-model:source="source" v-model:server="server" />
    <label class="check"><input v-model="compared" type="checkbox">{{ t('setup.clockOK') }}</label>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <p>
      <button type="submit" class="btn main" :disabled="busy || !source || (source === 'ntp' && !server.trim())">
        {{ t('clockset.save') }}
      </button>
    </p>
  </form>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: 14px; }
</style>
