<script setup lang="ts">
// People of the box: contacts, logins, their roles, first passwords.
import { computed, ref } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column, Sort } from '../../kit/table'
import { api } from '../../shared/api'
import FirstDay from '../../shared/admin/FirstDay.vue'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import HandOverButton from '../../shared/succession/HandOverButton.vue'
import type { Account } from '../../shared/types'
import AccountDialog from './AccountDialog.vue'
import DirectorCard from './DirectorCard.vue'
import SignInSlip from './SignInSlip.vue'
import { t } from './words'

const outcomes = {
  password: 'colleague.saved',
  unlock: 'colleague.unlocked',
  'sign-out': 'colleague.signedOut',
  'reset-second-factor': 'colleague.factorReset',
} as const
const session = useSession()
const { data, problem, trace, load } = useResource(() => api.get('/accounts'))
const { busy, problem: refused, run } = useTask()
const editing = ref<Account | 'new' | null>(null)
const givingLogin = ref<Account | null>(null)
const asking = ref<{ account: Account; deed: 'password' | 'disable' } | null>(null)
const signIns = ref<Account | null>(null)
/** Slips stay until they are closed, because their password cannot be shown again. Only the newest is in view. */
const slips = ref<Account[]>([])
const said = ref('')
const word = ref('')
const sort = ref<Sort>()
const shown = computed(() => {
  const found = (data.value?.items ?? []).filter((a) =>
    [a.username, a.name, a.post, a.phone, ...a.grants.map((g) => g.role_title + g.organisation_name)].join(' ').includes(word.value.trim()),
  )
  const by = sort.value?.by === 'name' ? 'name' : 'username'
  const loginsFirst = (a: Account, b: Account) => (by === 'name' ? 0 : Number(!!a.contact) - Number(!!b.contact))
  return found.sort((a, b) => loginsFirst(a, b) || a[by].localeCompare(b[by], 'zh') * (sort.value?.descending ? -1 : 1))
})
/** Nobody types the name of the emergency account: it opens with a code from the emergency sheet. */
const signInName = (a: Account) => (a.username === 'break-glass' || a.contact ? '' : a.username)
const columns = computed<Column<Account>[]>(() => [
  { id: 'name', title: t('sign.name'), sortable: true },
  { id: 'username', title: t('sign.user'), sortable: true, text: signInName },
  { id: 'phone', title: t('admin.phone') },
  { id: 'grants', title: t('admin.role') },
  { id: 'state', title: t('list.state') },
  { id: 'do', title: t('admin.do'), actions: true },
])

async function saved(a: Account, text = t('colleague.saved', { name: a.name })) {
  editing.value = givingLogin.value = null
  said.value = a.initial_password ? '' : text
  if (a.initial_password) slips.value = [a, ...slips.value.filter((slip) => slip.id !== a.id)]
  await load()
}
const manage = (a: Account, deed: keyof typeof outcomes) => run(async () => {
  asking.value = signIns.value = null
  const after = await api.post(`/accounts/{id}/${deed}`, { path: { id: a.id } })
  await saved(after, t(outcomes[deed], { name: a.name }))
})
const disable = (id: string, cause: boolean) => run(async () => {
  asking.value = null
  await saved(await api.post('/accounts/{id}/disable', { path: { id }, body: { cause } }))
})
function rolesOf(a: Account) {
  const units = new Map<string, string[]>()
  for (const g of a.grants) units.set(g.role_title, [...(units.get(g.role_title) ?? []), g.organisation_name])
  return units
}
const holdsWork = (a: Account) => a.username !== 'break-glass' && a.grants.some((g) => !g.role.endsWith('_admin'))
const enable = (id: string) => run(async () => saved(await api.post('/accounts/{id}/enable', { path: { id } })))
</script>

<template>
  <PageHead :hint="t('admin.accountsHint')" about="administration#adding-a-colleague" :class="{ noprint: slips.length }">
    <span class="field find"><input v-model="word" type="search" :placeholder="t('admin.filter')" :aria-label="t('admin.filter')"></span>
    <button type="button" class="btn main" @click="editing = 'new'">＋ {{ t('colleague.add') }}</button>
  </PageHead>
  <SignInSlip v-if="slips.length" :key="slips[0].initial_password" class="given" :account="slips[0]" @close="slips.shift()" />
  <div class="stack" :class="{ noprint: slips.length }">
    <FirstDay page="admin/accounts" />
    <DirectorCard :accounts="data?.items" />
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <p v-else-if="said" class="green" role="status">✓ {{ said }}</p>
    <section v-if="data?.apart?.length" class="card">
      <h2>▲ {{ t('admin.apart') }} <b class="num">{{ data.apart.length }}</b></h2>
      <p class="soft">{{ t('admin.apartHint') }}</p>
      <ul class="apart">
        <li v-for="a in data.apart" :key="a.id">
          <p><b>{{ a.name }}</b> {{ a.username }}</p>
          <p>{{ t('admin.here', { state: a.here }) }}{{ t('mark.also') }}{{ a.there }}</p>
          <p class="row">
            <button type="button" class="btn small" :disabled="busy" @click="enable(a.id)">{{ a.enable }}</button>
            <button v-if="a.disable" type="button" class="btn small" :disabled="busy" @click="disable(a.id, false)">{{ a.disable }}</button>
          </p>
        </li>
      </ul>
    </section>
    <section class="card">
      <LoadState v-if="!data" :problem="problem" :trace="trace" :rows="10" @retry="load" />
      <EmptyState v-else-if="!shown.length" :text="t('list.none')" />
      <DataTable v-else v-model:sort="sort" :label="t('admin.accounts')" :columns="columns" :rows="shown" :row-key="(a) => a.id">
        <template #name="{ row }">{{ row.name }} <p v-if="row.post" class="soft small">{{ row.post }}</p></template>
        <template #phone="{ row }"><span :class="row.phone ? 'num' : 'soft'">{{ row.phone || t('colleague.noPhone') }}</span></template>
        <template #grants="{ row }">
          <p v-for="[role, units] in rolesOf(row)" :key="role" class="wrap">
            <b>{{ role }}</b> <span class="soft">{{ units.join(t('mark.and')) }}</span>
          </p>
        </template>
        <template #state="{ row }">
          <span v-if="row.status === 'active' && row.contact" class="soft">{{ t('colleague.contact') }}</span>
          <span v-else-if="row.status === 'active'" class="green">✓ {{ t('admin.active') }}</span>
          <span v-else class="red">× {{ t('admin.disabled') }}</span>
          <p v-if="row.second_factor" class="soft small">{{ t('colleague.factor') }}</p>
        </template>
        <template #do="{ row }">
          <span class="row deeds">
            <button v-if="row.status === 'active'" type="button" class="btn small" @click="editing = row">{{ t('colleague.edit') }}</button>
            <button v-else type="button" class="btn small" :disabled="busy" @click="enable(row.id)">{{ t('admin.enable') }}</button>
            <HandOverButton v-if="holdsWork(row)" :from="row.id" small />
            <template v-if="row.status === 'active' && row.id !== session.session?.user.id">
              <button v-if="row.contact" type="button" class="btn small" @click="givingLogin = row">{{ t('colleague.giveLogin') }}</button>
              <template v-else>
                <button type="button" class="btn small" @click="asking = { account: row, deed: 'password' }">{{ t('admin.reset') }}</button>
                <button type="button" class="btn small" :disabled="busy" @click="manage(row, 'unlock')">{{ t('admin.unlock') }}</button>
                <button type="button" class="btn small" @click="signIns = row">{{ t('colleague.more') }}</button>
              </template>
              <button type="button" class="btn small danger" @click="asking = { account: row, deed: 'disable' }">
                {{ t('admin.disable') }}
              </button>
            </template>
          </span>
        </template>
      </DataTable>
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
  <AccountDialog v-if="givingLogin" :account="givingLogin" login @done="saved" @close="givingLogin = null" />
  <ModalDialog v-if="signIns" :title="t('colleague.moreOf', { name: signIns.name })" @close="signIns = null">
    <div class="stack">
      <p>{{ t('colleague.signOutHint') }}</p>
      <p><button type="button" class="btn" @click="manage(signIns, 'sign-out')">{{ t('colleague.signOut') }}</button></p>
      <template v-if="signIns.second_factor">
        <p>{{ t('colleague.resetFactorHint') }}</p>
        <p>
          <button type="button" class="btn danger" @click="manage(signIns, 'reset-second-factor')">{{ t('colleague.resetFactor') }}</button>
        </p>
      </template>
    </div>
  </ModalDialog>
  <ModalDialog v-if="asking" :title="t(asking.deed === 'password' ? 'admin.reset' : 'admin.disable')" @close="asking = null">
    <p>{{ t(asking.deed === 'password' ? 'admin.resetAsk' : 'admin.disableAsk', { name: asking.account.name }) }}</p>
    <template #footer>
      <button type="button" class="btn" @click="asking = null">{{ t('common.cancel') }}</button>
      <button v-if="asking.deed === 'password'" type="button" class="btn main" @click="manage(asking.account, 'password')">
        {{ t('admin.reset') }}
      </button>
      <template v-else>
        <button type="button" class="btn danger" @click="disable(asking.account.id, true)">{{ t('admin.disableCause') }}</button>
        <button type="button" class="btn main" @click="disable(asking.account.id, false)">{{ t('admin.disable') }}</button>
      </template>
    </template>
  </ModalDialog>
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.apart { display: grid; gap: 12px; }
.find { width: 260px; max-width: 100%; }
.given { margin-bottom: var(--gap); }
.deeds { flex-wrap: nowrap; gap: 6px; }
</style>
