<script setup lang="ts">
// Who is on duty, and the signed handover.
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import DutyCard from './DutyCard.vue'
import HandoverPanel from './HandoverPanel.vue'
import RollCallPanel from './RollCallPanel.vue'
import { toHandOver } from './shifts'
import { t } from './words'

const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const { data, problem, trace, load } = useResource(async () => {
  const [duty, roster] = await Promise.all([api.get('/duty'), api.get('/duty/roster')])
  return { duty, roster: roster.items }
}, [() => workbench.tick])
const leaving = computed(() => data.value && toHandOver(data.value.roster, data.value.duty))
</script>

<template>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="duty">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <HandoverPanel
      v-if="session.runsDesk && leaving" :key="leaving.id" :shift="leaving" :href="(id) => `/app/r/${id}`" now="/app/duty/now"
      @done="load" @taken="router.push('/duty/now')"
    />
    <EmptyState v-else-if="!leaving" class="card" :text="t('duty.noShift')">
      <RouterLink v-if="session.runsDesk" class="btn main" to="/duty/roster">{{ t('duty.roster') }}</RouterLink>
    </EmptyState>
    <div class="pile">
      <DutyCard :duty="data.duty" />
      <RollCallPanel v-if="session.has('leader') && data.duty.shift?.state === 'on'" :shift="data.duty.shift" @done="load" />
    </div>
  </div>
</template>

<style scoped>
.duty { display: grid; grid-template-columns: minmax(0, 2fr) minmax(300px, 1fr); gap: var(--gap); align-items: start; }
.duty > .error { grid-column: 1 / -1; }
@media (max-width: 1100px) {
  .duty { grid-template-columns: minmax(0, 1fr); }
}
</style>
