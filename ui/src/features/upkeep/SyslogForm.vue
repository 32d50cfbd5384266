<script setup lang="ts">
// The syslog server that gets the audit, and how far it has it.
import { onBeforeUnmount, ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import CountySetting from '../../shared/admin/CountySetting.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const round = ref(0)
const setting = ref<{ address: string; authority: string }>()
const basis = useBasis(setting, async (version) => (await api.get('/audit/syslog', { version })).setting)
const { data, problem, trace, load } = useResource(async () => {
  if (!setting.value) await basis.load()
  return api.get('/audit/syslog')
}, [round])
const looking = setInterval(() => { if (!document.hidden) round.value++ }, 2_000)
onBeforeUnmount(() => clearInterval(looking))

const saves = ref(0)
const { busy, problem: refused, run } = useTask()
const save = () => run(async () => {
  await basis.save(async (version) => { setting.value = (await api.put('/audit/syslog', { body: setting.value, version })).setting })
  saves.value++
  await load()
})
</script>

<template>
  <LoadState v-if="!data || !setting" :problem="problem" :trace="trace" @retry="load" />
  <form v-else class="syslog" @submit.prevent="save">
    <CountySetting of="/audit/syslog" :after="saves" />
    <p class="soft">{{ t('syslog.hint') }}</p>
    <label class="field">{{ t('syslog.address') }}<input v-model="setting.address" maxlength="260" placeholder="10.0.0.5:6514"></label>
    <label class="field">{{ t('syslog.authority') }}<textarea v-model="setting.authority" rows="5" spellcheck="false" /></label>
    <p class="row">
      <button type="submit" class="btn main" :disabled="busy">{{ t('syslog.save') }}</button>
      <span>{{ data.progress || t('syslog.off') }}</span>
    </p>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <p v-if="data.problem" class="amber">▲ {{ data.problem }}</p>
  </form>
</template>

<style scoped>
.syslog { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; max-width: 720px; }
</style>
