<script setup lang="ts">
// The county's archive of mediation: whether there is one, what is in it, who read what.
import { computed } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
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
      <div v-else class="scroll">
        <table>
          <thead>
            <tr>
              <th scope="col">{{ t('when') }}</th><th scope="col">{{ t('who') }}</th>
              <th scope="col">{{ t('case') }}</th><th scope="col">{{ t('reason') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="l in data.loans" :key="`${l.id}/${l.at}`">
              <td class="num">{{ dateTime(l.at) }}</td>
              <td>{{ l.by }} <span class="soft small">{{ l.office }}</span></td>
              <td>
                <RouterLink :to="`/r/${l.id}`">{{ l.number || l.heading }}</RouterLink> <span class="soft small">{{ l.organisation }}</span>
              </td>
              <td>{{ l.reason }}</td>
            </tr>
          </tbody>
        </table>
      </div>
    </section>
  </div>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.rule { display: grid; gap: 8px; }
.scroll { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 9px 10px; border-bottom: 1px solid var(--line); text-align: left; }
th { color: var(--soft); font-weight: 500; }
</style>
