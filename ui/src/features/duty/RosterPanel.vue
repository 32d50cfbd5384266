<script setup lang="ts">
// The shifts from now on; those before are folded away, latest first.
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import type { Column } from '../../kit/table'
import { serverNow } from '../../shared/live'
import { useSession } from '../../shared/stores/session'
import type { DutyLoad, Shift } from '../../shared/types'
import ShiftTable from './ShiftTable.vue'
import { t } from './words'

const near = 14 // shifts that stand open
const props = defineProps<{ shifts: Shift[]; loads: DutyLoad[] }>()
const session = useSession()
// A shift that somebody stands in lasts until it is taken over.
const stands = (s: Shift) => ['on', 'handing_over'].includes(s.state)
const over = (s: Shift) => !stands(s) && (s.state !== 'planned' || s.end <= serverNow.value)
const current = (s: Shift) => stands(s) || s.start <= serverNow.value
const coming = computed(() => props.shifts.filter((s) => !over(s)))
const past = computed(() => props.shifts.filter(over).reverse())
const columns = computed<Column<DutyLoad>[]>(() => [
  { id: 'name', title: t('bench.staff'), text: (l) => l.name },
  { id: 'off', title: t('duty.offDays'), numeric: true, text: (l) => l.off_days },
  { id: 'nights', title: t('duty.nights'), numeric: true, text: (l) => l.nights },
  { id: 'shifts', title: t('duty.shifts'), numeric: true, text: (l) => l.shifts },
])
</script>

<template>
  <section class="card roster">
    <ShiftTable v-if="coming.length" :label="t('duty.roster')" :shifts="coming.slice(0, near)" :current="current" />
    <EmptyState v-else :text="t(session.runsDesk ? 'duty.noRoster' : 'duty.noRosterYet')">
      <RouterLink v-if="session.ownsDesk" class="btn main" to="/import?kind=rosters">{{ t('duty.importRoster') }}</RouterLink>
    </EmptyState>
    <details v-if="coming.length > near">
      <summary>{{ t('duty.later', { n: coming.length - near }) }}</summary>
      <ShiftTable :label="t('duty.later', { n: coming.length - near })" :shifts="coming.slice(near)" />
    </details>
    <details v-if="past.length">
      <summary>{{ t('duty.past', { n: past.length }) }}</summary>
      <ShiftTable :label="t('duty.past', { n: past.length })" :shifts="past" />
    </details>
    <details v-if="loads.length">
      <summary>{{ t('duty.loads') }}</summary>
      <DataTable :label="t('duty.loads')" :columns="columns" :rows="loads" :row-key="(l) => l.name" />
    </details>
  </section>
</template>

<style scoped>
.roster { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
summary { padding: 6px 0; cursor: pointer; color: var(--brand); }
</style>
