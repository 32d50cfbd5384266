<script setup lang="ts">
// The county's archive of mediation: whether there is one, what is in it, who asked for which file and who read it.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { dateTime } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import CaseTable from './CaseTable.vue'
import DecisionDialog from './DecisionDialog.vue'
import LentFile from './LentFile.vue'
import RequestTable from './RequestTable.vue'
import WaitingStories from './WaitingStories.vue'
import { t } from './words'

const route = useRoute()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
// No role may open a request, so the event stream does not tell of its answer.
const tenSeconds = () => Math.floor(serverNow.value / 10_000)
const { data, problem, load } = useResource(() => api.get('/archive'), [() => workbench.tick, tenSeconds])
const { busy, problem: refused, run } = useTask()
const decide = (open: boolean) => run(async () => {
  await api.post('/archive', { body: { open } })
  await load()
})
const archivist = computed(() => data.value?.county && session.has('county_officer', 'leader'))
const tab = ref('cases')
const tabs = computed(() => [
  { id: 'cases', text: t('cases') },
  ...(data.value?.open && session.has('justice_officer', 'leader') ? [{ id: 'stories', text: t('stories') }] : []),
  ...(data.value?.requests.length || (data.value?.digests && !archivist.value) ? [{ id: 'requests', text: t('requests') }] : []),
  ...(session.has('county_officer', 'leader', 'justice_officer') ? [{ id: 'loans', text: t('loans') }] : []),
])
watch(() => route.query, (query) => {
  if (query.request || query.tab) tab.value = query.tab === 'stories' ? 'stories' : 'requests'
}, { immediate: true })
const opened = computed(() => data.value?.requests.find((r) => r.id === route.query.request))
const open = (request?: string) => router.replace({ query: { tab: 'requests', request } })
const decided = () => Promise.all([open(), load()])
const columns = computed<Column<Schemas['Loan']>[]>(() => [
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
    <label v-if="data.county" class="check">
      <input type="checkbox" :checked="data.open" :disabled="busy" @click.prevent="decide(!data.open)">{{ t('rule') }}
    </label>
    <p v-else><b>{{ t(data.open ? 'isOn' : 'isOff') }}</b> · {{ t('notHere') }}</p>
    <p class="soft">{{ t('ruleWhy') }}</p>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
  </section>
  <section v-else class="card pile archive">
    <TabBar v-model="tab" :tabs="tabs" :label="t('parts')" />
    <RequestTable v-if="tab === 'requests'" :requests="data.requests" @open="open" />
    <WaitingStories v-else-if="tab === 'stories'" />
    <template v-else-if="tab === 'loans'">
      <EmptyState v-if="!data.loans.length" :text="t('noLoans')" />
      <DataTable v-else :label="t('loans')" :columns="columns" :rows="data.loans" :row-key="(l) => `${l.id}/${l.at}`">
        <template #who="{ row: l }">{{ l.by }} <span class="soft small">{{ l.office }}</span></template>
        <template #case="{ row: l }">
          <RouterLink :to="`/r/${l.id}`">{{ l.number || l.heading }}</RouterLink> <span class="soft small">{{ l.organisation }}</span>
        </template>
      </DataTable>
    </template>
    <EmptyState v-else-if="!data.open" :text="t('off')" />
    <CaseTable v-else :digests="!archivist" />
  </section>
  <DecisionDialog v-if="opened?.decides" :key="opened.id" :request="opened" @done="decided" @close="open()" />
  <LentFile v-else-if="opened?.mine" :key="opened.id" :request="opened" @close="open()" />
</template>

<style scoped>
.archive { padding-top: 4px; }
.rule { display: grid; gap: 8px; }
</style>
