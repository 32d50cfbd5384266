<script setup lang="ts">
// The latest entries of the duty log, and the form for a new one.
import { computed, ref } from 'vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Row } from '../../shared/types'
import { t } from './words'

const latest = 6
const session = useSession()
const workbench = useWorkbench()
const adding = ref(false)
const { data, problem, trace, load } = useResource(
  () => api.get('/records', { query: { kind: 'duty_log', limit: latest } }),
  [() => workbench.tick],
)
const columns = computed<Column<Row>[]>(() => [
  { id: 'at', title: t('duty.when'), width: '150px', text: (r) => dateTime(r.created_at) },
  { id: 'title', title: t('night.what') },
  { id: 'state', title: t('list.state'), width: '110px', text: (r) => r.state_title },
])
function added() {
  adding.value = false
  void load()
}
</script>

<template>
  <section class="card pile">
    <div class="row">
      <h2 class="grow">{{ t('duty.latestLog') }}</h2>
      <RouterLink v-if="data?.next" to="/records?kind=duty_log">{{ t('duty.wholeLog') }}</RouterLink>
      <button v-if="session.runsDesk" type="button" class="btn main" @click="adding = true">＋ {{ t('duty.newLog') }}</button>
    </div>
    <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="3" @retry="load" />
    <EmptyState v-else-if="!data.items.length" :text="t('duty.noLog')" />
    <DataTable v-else :label="t('duty.log')" :columns="columns" :rows="data.items" :row-key="(r) => r.id">
      <template #title="{ row }"><RouterLink :to="`/r/${row.id}`" class="wrap">{{ row.title || row.heading }}</RouterLink></template>
    </DataTable>
    <p v-if="data && problem" class="error" role="alert">{{ problem }}</p>
    <EntryDialog v-if="adding" kind="duty_log" :title="t('duty.newLog')" @done="added" @close="adding = false" />
  </section>
</template>
