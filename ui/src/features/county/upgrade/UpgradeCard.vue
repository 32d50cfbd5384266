<script setup lang="ts">
// A signed upgrade file: staged here, and installed on this box or on all of the county's.
import { computed, onBeforeUnmount, onMounted, ref } from 'vue'
import FilePick from '../../../forms/FilePick.vue'
import ConfirmButton from '../../../kit/ConfirmButton.vue'
import LoadState from '../../../kit/LoadState.vue'
import { api } from '../../../shared/api'
import { dateTime } from '../../../shared/i18n'
import { useResource, useTask } from '../../../shared/resource'
import UpgradePlan from './UpgradePlan.vue'
import { t } from './words'

const calm = 15_000
const busyPause = 2_000
const { data, problem, trace, load } = useResource(() => api.get('/upgrade'))
const { busy, problem: refused, run } = useTask()
const sending = ref(false)
const governs = computed(() => !!data.value?.boxes.length)

let timer = 0
let open = true
function later() {
  clearTimeout(timer)
  if (open) timer = window.setTimeout(refresh, data.value?.busy || data.value?.plan ? busyPause : calm)
}
async function refresh() {
  await load()
  later()
}
onMounted(() => { timer = window.setTimeout(refresh, busyPause) })
onBeforeUnmount(() => {
  open = false
  clearTimeout(timer)
})

const act = (request: () => Promise<unknown>) => run(async () => {
  await request()
  await refresh()
})
async function stage([file]: File[]) {
  sending.value = true
  await act(() => api.put('/upgrade/file', { file: { data: file, type: 'application/octet-stream' } }))
  sending.value = false
}
const look = computed(() => {
  if (data.value?.busy) return { shape: '…', tone: '' }
  return data.value?.trouble ? { shape: '▲', tone: 'amber' } : { shape: '✓', tone: 'green' }
})
</script>

<template>
  <section id="upgrade" class="card upgrade">
    <h2>{{ t('upgrade.title') }}</h2>
    <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
    <template v-else>
      <p>
        {{ t('upgrade.running', { version: data.running }) }}
        <b v-if="data.staged">{{ t('upgrade.staged', { version: data.staged }) }}</b>
      </p>
      <p v-if="data.message" aria-live="polite">
        <b :class="look.tone"><span aria-hidden="true">{{ look.shape }}</span> {{ data.message }}</b>
        <time v-if="data.at" class="soft small when">{{ dateTime(data.at) }}</time>
      </p>
      <p v-if="problem && data.busy" class="soft">{{ t('upgrade.restarting') }}</p>
      <template v-if="data.key">
        <p class="row">
          <FilePick :text="t('upgrade.choose')" accept=".upgrade" :disabled="busy || data.busy" @pick="stage" />
          <span v-if="sending" class="soft">{{ t('upgrade.sending') }}</span>
          <ConfirmButton
            v-if="data.install && !governs" class="main" :disabled="busy" :text="t('upgrade.install')" :question="t('upgrade.sure')"
            @confirm="act(() => api.post('/upgrade'))"
          />
        </p>
        <p v-if="refused" class="error" role="alert">{{ refused }}</p>
        <UpgradePlan
          v-if="governs && data.staged" :upgrade="data" :busy="busy"
          @start="(body) => act(() => api.put('/upgrade/plan', { body }))" @stop="act(() => api.del('/upgrade/plan'))"
        />
        <p class="soft small">{{ t('upgrade.hint') }}</p>
      </template>
    </template>
  </section>
</template>

<style scoped>
.upgrade { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.when { margin-left: 8px; }
</style>
