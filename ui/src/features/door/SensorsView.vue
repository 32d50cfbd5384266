<script setup lang="ts">
// All sensors with their curves, those that warn first.
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { shortTime } from '../../shared/format'
import { serverNow } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import SensorCurve from './SensorCurve.vue'
import SensorNotes from './SensorNotes.vue'
import { t } from './words'

const workbench = useWorkbench()
const halfMinutes = () => Math.floor(serverNow.value / 30_000) // A reading below the thresholds changes no record.
const { data, problem, load } = useResource(() => api.get('/sensors'), [() => workbench.tick, halfMinutes])
const tones = {
  red: 'red', alarm: 'red', orange: 'amber', yellow: 'amber', blue: 'blue', silent: 'plain', normal: 'green',
  fault: 'amber', untested: 'amber', unmeasured: 'amber',
}
function statusOf(s: Schemas['SensorRow']) {
  if (s.untested && s.status !== 'alarm') return 'untested'
  return s.unmeasured && s.status === 'silent' ? 'unmeasured' : s.status
}
</script>

<template>
  <PageHead :hint="t('sensorsHint')" />
  <div v-if="!data" class="card"><LoadState :problem="problem" @retry="load" /></div>
  <EmptyState v-else-if="!data.items.length" class="card" :text="t('noSensors')" />
  <div v-else class="sensors">
    <section v-for="s in data.items" :key="s.id" class="card pile" :aria-label="s.title">
      <div class="row">
        <h2 class="grow wrap"><RouterLink :to="`/r/${s.id}`">{{ s.title }}</RouterLink></h2>
        <span class="tag" :class="tones[statusOf(s)]">{{ t(`status.${statusOf(s)}`) }}</span>
      </div>
      <p>
        <b v-if="s.reading" class="num reading">{{ s.reading }}</b>
        <span class="soft">{{ s.village }} · {{ s.heard_at ? t('heardAt', { time: shortTime(s.heard_at) }) : t('notHeard') }}</span>
      </p>
      <SensorNotes :sensor="s" />
      <SensorCurve v-if="s.curve" :curve="s.curve" :title="s.title" />
    </section>
  </div>
</template>

<style scoped>
.sensors { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr)); gap: 12px; }
section { align-content: start; }
.reading { margin-right: 12px; font-size: 26px; }
</style>
