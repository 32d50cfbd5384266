<script setup lang="ts">
// The county: how this box stands to it, what waits, how many may fail, the
// boxes; tokens by which townships come in, and the place to use one.
import { computed, onBeforeUnmount, onMounted, ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import EarlierBar from '../../shared/EarlierBar.vue'
import { dateTime } from '../../shared/i18n'
import JoinForm from '../../shared/JoinForm.vue'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { span } from '../../shared/span'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { CountyBox } from '../../shared/types'
import BoxDialog from './BoxDialog.vue'
import { away, toleranceText, votesMatter, type Deed } from './boxes'
import BoxTable from './BoxTable.vue'
import FoundForm from './FoundForm.vue'
import LevelCard from './LevelCard.vue'
import RecoveryCard from './RecoveryCard.vue'
import RecoverySheets from './RecoverySheets.vue'
import StickCard from './StickCard.vue'
import TokenCard from './TokenCard.vue'
import UpgradeCard from './upgrade/UpgradeCard.vue'
import { t } from './words'

const every = 5_000
const session = useSession()
const reference = useReference()
const workbench = useWorkbench()
const { data, problem, trace, forbidden, load } = useResource(() => api.get('/county'), [() => workbench.tick])
const acting = ref<{ deed: Deed; box: CountyBox } | null>(null)
let timer = 0
async function refresh() {
  await load()
  timer = window.setTimeout(refresh, every)
}
onMounted(() => { timer = window.setTimeout(refresh, every) })
onBeforeUnmount(() => clearTimeout(timer))
function acted() {
  acting.value = null
  void load()
}

const code = ref<components['schemas']['CountyCode'] | null>(null)
const { busy: making, problem: notMade, run } = useTask()
async function makeCode(countersign?: components['schemas']['Credentials']) {
  await run(async () => { code.value = await api.post('/county/code', { body: { countersign } }) })
  await load()
}

/** hosts: the role is one of the box's own organisation, not of one that it stands in for. */
const hosts = (...roles: string[]) =>
  session.session!.grants.some((g) => roles.includes(g.role) && tenantOf(g.organisation) === session.session!.box.organisation)
function tenantOf(code: string): string {
  const o = reference.organisations.find((o) => o.code === code)
  return !o?.parent || o.level === 'county' || o.level === 'township' ? code : tenantOf(o.parent)
}
const mayRun = computed(() => data.value?.joined ? hosts('system_admin') : session.has('system_admin'))
const isCounty = computed(() => reference.organisations.find((o) => o.code === session.session!.box.organisation)?.level === 'county')
const nameOf = (code?: string) => data.value?.boxes.find((b) => b.organisation === code)?.organisation_name ?? code ?? ''
const state = computed(() => {
  const c = data.value
  if (!c?.joined && c?.problem) return { shape: '▲', tone: 'amber', text: c.problem }
  if (!c?.joined) return { shape: '○', tone: 'plain', text: t('county.alone') }
  const led = c.well && c.leads && votesMatter(c) ? `${t('mark.comma')}${t('county.led', { name: nameOf(c.leads) })}` : ''
  return { shape: c.well ? '✓' : '▲', tone: c.well ? 'green' : c.halted ? 'red' : 'amber', text: c.state + led }
})
/** why says what else people should know of a line that is not well. */
const why = computed(() => {
  const c = data.value
  if (!c || c.well) return []
  if (c.removed) return [t('county.out')]
  return [c.cut_off_since ? t('county.cutOff', { time: dateTime(c.cut_off_since) }) : '', c.halted, c.problem].filter(Boolean)
})
const silent = computed(() => data.value?.boxes.filter((b) => away(b) && !b.troubles?.some(({ name }) => name === 'replaced')) ?? [])
</script>

<template>
  <PageHead v-if="!code" :hint="t('county.hint')">
    <span v-if="data?.as_of" class="soft small">{{ t('common.asof') }} <time>{{ dateTime(data.cut_off_since || data.as_of) }}</time></span>
  </PageHead>
  <RecoverySheets v-if="code" :code="code" :county="nameOf(data?.organisation)" @done="code = null" />
  <div v-else-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :forbidden="forbidden" @retry="load" /></div>
  <div v-else class="stack">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <section class="card about">
      <p class="state" role="status"><b :class="state.tone">{{ state.shape }} {{ state.text }}</b></p>
      <template v-if="data.joined">
        <p v-for="w in why" :key="w" class="soft">{{ w }}</p>
        <ul>
          <li>{{ data.waits }}</li>
          <li v-if="data.catch_up_seconds">{{ t('county.catchUp', { span: span(data.catch_up_seconds * 1000) }) }}</li>
          <li v-if="silent.length && !data.cut_off_since" class="amber">
            {{ t('county.away', { n: silent.length, names: silent.map((b) => b.organisation_name).join(t('mark.and')) }) }}
          </li>
          <li v-for="k in data.earlier_codes" :key="k.organisation" class="amber">
            {{ t('county.earlierCode', { n: k.version, name: k.organisation_name }) }}
          </li>
          <li v-if="votesMatter(data)">{{ toleranceText(data.voters) }}</li>
        </ul>
        <EarlierBar :county="data" />
        <JoinForm v-if="data.removed && mayRun" @joined="(c) => (data = c)" />
      </template>
      <template v-else-if="mayRun">
        <FoundForm v-if="isCounty" @done="makeCode()" />
        <JoinForm v-else @joined="(c) => (data = c)" />
      </template>
    </section>
    <RecoveryCard
      v-if="data.joined" :county="data" :may-make="data.governs && mayRun" :busy="making" :problem="notMade" @make="makeCode"
    />
    <LevelCard :county="data" :may-change="mayRun" />
    <template v-if="data.joined">
      <StickCard v-if="hosts('duty_officer', 'leader')" @done="load" />
      <BoxTable :county="data" :may-act="data.governs && mayRun" @act="(deed, box) => (acting = { deed, box })" />
      <TokenCard v-if="data.governs && mayRun" :inside="data.boxes.filter((b) => b.standing === 'active').map((b) => b.organisation)" />
    </template>
    <UpgradeCard v-if="mayRun" />
  </div>
  <BoxDialog v-if="acting && data" v-bind="acting" :county="data" @done="acted" @close="acting = null" />
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.about { display: grid; gap: 10px; }
.state { font-size: 18px; }
.about ul { padding-left: 20px; }
</style>
