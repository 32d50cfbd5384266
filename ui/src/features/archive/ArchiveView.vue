<script setup lang="ts">
// The county's archive of mediation: whether there is one, what is in it, who read what.
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import CaseTable from './CaseTable.vue'
import { t } from './words'

const session = useSession()
const { data, problem, load } = useResource(() => api.get('/archive'))
const { busy, problem: refused, run } = useTask()
const decide = (open: boolean) => run(async () => {
  await api.post('/archive', { body: { open } })
  await load()
})
const reads = computed(() => data.value?.county && session.has('county_officer', 'leader'))
const columns = computed<Column<NonNullable<typeof data.value>['loans'][number]>[]>(() => [
  { id: 'when', title: t('when'), text: (l) => dateTime(l.at) },
  { id: 'who', title: t('who') },
  { id: 'case', title: t('case') },
  { id: 'reason', title: t('reason'), text: (l) => l.reason },
])
</script>

<template>
  <PageHead />
  <section v-if="!data" class="card"><LoadState :problem="problem" :rows="6" @retry="load" /></section>
  <section v-else-if="session.isAdmin" class="card rule">
    <el-checkbox v-if="data.county" :model-value="data.open" :disabled="busy" @change="decide(!data.open)">{{ t('rule') }}</el-checkbox>
    <p v-else><b>{{ t(data.open ? 'isOn' : 'isOff') }}</b> · {{ t('notHere') }}</p>
    <p class="soft">{{ t('ruleWhy') }}</p>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
  </section>
  <div v-else class="stack">
    <EmptyState v-if="!data.open" class="card" :text="t('off')" />
    <CaseTable v-else-if="reads" />
    <section v-if="data.open || data.loans.length" class="card">
      <h2>{{ t(data.county ? 'loans' : 'loansTown') }}</h2>
      <p v-if="!data.loans.length" class="soft">{{ t('noLoans') }}</p>
      <DataTable v-else :label="t('loans')" :columns="columns" :rows="data.loans" :row-key="(l) => `${l.id}/${l.at}`">
        <template #who="{ row: l }">{{ l.by }} <span class="soft small">{{ l.office }}</span></template>
        <template #case="{ row: l }">
          <RouterLink :to="`/r/${l.id}`">{{ l.number || l.heading }}</RouterLink> <span class="soft small">{{ l.organisation }}</span>
        </template>
      </DataTable>
    </section>
  </div>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.rule { display: grid; gap: 8px; }
</style>
