<script setup lang="ts">
// People of the box: accounts, their grants, first passwords.
import { computed, ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Account } from '../../shared/types'
import AccountDialog from './AccountDialog.vue'
import { t } from './words'

type Deed = 'password' | 'unlock' | 'enable'
const session = useSession()
const { data, problem, trace, load } = useResource(() => api.get('/accounts'))
const { busy, problem: refused, run } = useTask()
const editing = ref<Account | 'new' | null>(null)
const fresh = ref<Account | null>(null)
const word = ref('')
const shown = computed(() =>
  (data.value?.items ?? []).filter((a) =>
    `${a.username} ${a.name} ${a.grants.map((g) => g.role_title + g.organisation_name).join(' ')}`.includes(word.value.trim()),
  ),
)

const manage = (a: Account, deed: Deed) => run(async () => {
  fresh.value = await api.post(`/accounts/{id}/${deed}`, { path: { id: a.id } })
  await load()
})
const decide = (id: string, deed: 'enable' | 'disable') => run(async () => {
  if (deed === 'enable') await api.post('/accounts/{id}/enable', { path: { id } })
  else await api.post('/accounts/{id}/disable', { path: { id }, body: { cause: false } })
  await load()
})
const disable = (a: Account, cause: boolean) => run(async () => {
  fresh.value = await api.post('/accounts/{id}/disable', { path: { id: a.id }, body: { cause } })
  await load()
})
async function saved(a: Account) {
  editing.value = null
  fresh.value = a
  await load()
}
</script>

<template>
  <PageHead :hint="t('admin.accountsHint')">
    <el-input v-model="word" clearable :placeholder="t('admin.filter')" :aria-label="t('admin.filter')" />
    <el-button type="primary" @click="editing = 'new'">＋ {{ t('admin.newAccount') }}</el-button>
  </PageHead>
  <div class="stack">
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <p v-if="fresh?.initial_password" class="note" role="status">
      {{ t('admin.initial', { name: fresh.name, user: fresh.username }) }} <b class="password num">{{ fresh.initial_password }}</b>
    </p>
    <section v-if="data?.apart?.length" class="card">
      <h2>▲ {{ t('admin.apart') }} <b class="num">{{ data.apart.length }}</b></h2>
      <p class="soft">{{ t('admin.apartHint') }}</p>
      <ul class="apart">
        <li v-for="a in data.apart" :key="a.id">
          <p><b>{{ a.name }}</b> {{ a.username }}</p>
          <p>{{ t('admin.here', { state: a.here }) }}{{ t('mark.also') }}{{ a.there }}</p>
          <p class="row">
            <el-button size="small" :disabled="busy" @click="decide(a.id, 'enable')">{{ a.enable }}</el-button>
            <el-button v-if="a.disable" size="small" :disabled="busy" @click="decide(a.id, 'disable')">{{ a.disable }}</el-button>
          </p>
        </li>
      </ul>
    </section>
    <section class="card">
      <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="10" @retry="load" />
      <el-table v-else :data="shown" :empty-text="t('list.none')">
        <el-table-column prop="name" :label="t('sign.name')" min-width="120" sortable />
        <el-table-column prop="username" :label="t('sign.user')" min-width="110" sortable />
        <el-table-column :label="t('admin.role')" min-width="240">
          <template #default="{ row }: { row: Account }">
            <p v-for="g in row.grants" :key="g.role + g.organisation">
              <b>{{ g.role_title }}</b> <span class="soft">{{ g.organisation_name }}</span>
            </p>
          </template>
        </el-table-column>
        <el-table-column :label="t('list.state')" width="100">
          <template #default="{ row }: { row: Account }">
            <span :class="row.status === 'active' ? 'green' : 'red'">
              {{ row.status === 'active' ? `✓ ${t('admin.active')}` : `× ${t('admin.disabled')}` }}
            </span>
          </template>
        </el-table-column>
        <el-table-column :label="t('admin.do')" width="340">
          <template #default="{ row }: { row: Account }">
            <span v-if="row.id !== session.session?.user.id" class="row">
              <el-button size="small" @click="editing = row">{{ t('admin.grants') }}</el-button>
              <el-popconfirm :title="t('admin.resetAsk', { name: row.name })" width="240" @confirm="manage(row, 'password')">
                <template #reference><el-button size="small" :disabled="busy">{{ t('admin.reset') }}</el-button></template>
              </el-popconfirm>
              <el-button size="small" :disabled="busy" @click="manage(row, 'unlock')">{{ t('admin.unlock') }}</el-button>
              <el-popconfirm
                v-if="row.status === 'active'"
                :title="t('admin.disableAsk', { name: row.name })"
                width="320"
                @confirm="disable(row, false)"
              >
                <template #reference>
                  <el-button size="small" type="danger" plain :disabled="busy">{{ t('admin.disable') }}</el-button>
                </template>
                <template #actions="{ confirm, cancel }">
                  <el-button size="small" @click="cancel">{{ t('common.cancel') }}</el-button>
                  <el-button
                    size="small"
                    type="danger"
                    plain
                    @click="cancel($event); disable(row, true)"
                  >
                    {{ t('admin.disableCause') }}
                  </el-button>
                  <el-button size="small" type="danger" @click="confirm">{{ t('admin.disable') }}</el-button>
                </template>
              </el-popconfirm>
              <el-button v-else size="small" :disabled="busy" @click="manage(row, 'enable')">{{ t('admin.enable') }}</el-button>
            </span>
          </template>
        </el-table-column>
      </el-table>
    </section>
    <section v-if="data?.after.length" class="card">
      <h2>{{ t('admin.after') }} <b class="num">{{ data.after.length }}</b></h2>
      <p class="soft">{{ t('admin.afterHint') }}</p>
      <ul>
        <li v-for="e in data.after" :key="`${e.object}${e.seq}`">
          <time>{{ dateTime(e.at) }}</time> {{ e.organisation_name }} {{ e.actor_name }}{{ t('mark.colon') }}
          <b>{{ e.action_title || e.action }}</b>
          {{ e.kind_title }} {{ e.object_name }}
        </li>
      </ul>
    </section>
  </div>
  <AccountDialog v-if="editing" :account="editing === 'new' ? null : editing" @done="saved" @close="editing = null" />
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.apart { display: grid; gap: 12px; }
.password { font-size: 18px; user-select: all; }
</style>
