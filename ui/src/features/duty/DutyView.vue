<script setup lang="ts">
// Roster, log and the signed handover.
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import EntryDialog from '../../forms/EntryDialog.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Row } from '../../shared/types'
import DutyCard from './DutyCard.vue'
import HandoverPanel from './HandoverPanel.vue'
import RollCallPanel from './RollCallPanel.vue'
import RosterPanel from './RosterPanel.vue'
import { toHandOver } from './shifts'
import { t } from './words'

const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const entry = ref<'' | 'shift' | 'duty_log'>('')
const logRows = 30
const { data, problem, trace, load } = useResource(async () => {
  const [duty, roster, log] = await Promise.all([
    api.get('/duty'),
    api.get('/duty/roster'),
    api.get('/records', { query: { kind: 'duty_log', limit: logRows } }),
  ])
  return { duty, roster: roster.items, loads: roster.loads ?? [], log: log.items }
}, [() => workbench.tick])
const leaving = computed(() => data.value && toHandOver(data.value.roster, data.value.duty))
const href = (r: Row) => `/app/r/${r.id}`
function entered() {
  entry.value = ''
  void load()
}
</script>

<template>
  <PageHead>
    <template v-if="session.runsDesk">
      <RouterLink to="/duty/timeline">{{ t('night.title') }}</RouterLink>
      <span class="sheet" :title="t('duty.sheetWhy')">
        <a href="/api/v1/duty/outage" target="_blank" rel="noopener">{{ t('duty.sheet') }}</a>
        ·
        <a href="/api/v1/duty/outage/docx" download>Word</a>
      </span>
      <el-button @click="entry = 'shift'">＋ {{ t('duty.newShift') }}</el-button>
      <el-button type="primary" @click="entry = 'duty_log'">＋ {{ t('duty.newLog') }}</el-button>
    </template>
  </PageHead>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="duty">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div class="stack">
      <HandoverPanel
        v-if="session.runsDesk && leaving" :key="leaving.id" :shift="leaving" :href="(id) => `/app/r/${id}`" now="/app/duty/now"
        @done="load" @taken="router.push('/duty/now')"
      />
      <section class="card">
        <h2>{{ t('duty.log') }}</h2>
        <RowList :rows="data.log" :most="6" :href="href" :empty="t('duty.noLog')" />
        <p v-if="data.log.length >= logRows"><RouterLink to="/records?kind=duty_log">{{ t('bench.all') }}</RouterLink></p>
      </section>
    </div>
    <div class="stack">
      <DutyCard :duty="data.duty" />
      <RollCallPanel v-if="session.has('leader') && data.duty.shift?.state === 'on'" :shift="data.duty.shift" @done="load" />
      <RosterPanel :shifts="data.roster" :loads="data.loads" />
    </div>
  </div>
  <EntryDialog
    v-if="entry"
    :kind="entry"
    :title="t(entry === 'shift' ? 'duty.newShift' : 'duty.newLog')"
    @done="entered"
    @close="entry = ''"
  />
</template>

<style scoped>
.duty { display: grid; grid-template-columns: minmax(0, 1.3fr) minmax(380px, 1fr); gap: var(--gap); align-items: start; }
.duty > .error { grid-column: 1 / -1; }
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
@media (max-width: 1100px) {
  .duty { grid-template-columns: minmax(0, 1fr); }
}
</style>
