<script setup lang="ts">
// The first run: code of the terminal, organisation, the time if it is in doubt, and the
// administrators; then the emergency sheet, shown once, to print.
import { computed, ref } from 'vue'
import FormField from '../kit/FormField.vue'
import LoadState from '../kit/LoadState.vue'
import TabBar from '../kit/TabBar.vue'
import { api, ApiError, fieldErrors, newKey, sentence } from '../shared/api'
import { lang, otherLang } from '../shared/i18n'
import { now, setServerTime } from '../shared/live'
import { manual } from '../shared/manual'
import { useResource } from '../shared/resource'
import type { Sheet } from '../shared/types'
import { adminsOf, complete, newAdmins } from './admins'
import EmergencySheet from './EmergencySheet.vue'
import JoinPage from './JoinPage.vue'
import JoinProgress from './JoinProgress.vue'
import RestorePage from './RestorePage.vue'
import StepAdmins from './StepAdmins.vue'
import StepClock from './StepClock.vue'
import StepCounty from './StepCounty.vue'
import StepOrganisation from './StepOrganisation.vue'
import { t } from './words'

const { data: state, problem: away, load } = useResource(async () => {
  const s = await api.get('/setup')
  setServerTime(s.server_time)
  return s
})
const way = ref('new')
const ways = computed(() => [
  { id: 'new', text: t('first.new') },
  { id: 'restore', text: t('first.restore') },
  { id: 'join', text: t('first.join') },
])
function foundedToJoin(made: Sheet) {
  sheet.value = made
  window.scrollTo(0, 0) // The button was at the foot of a long page.
}
const problem = ref('')
const errors = ref<Record<string, string>>({})
const sheet = ref<Sheet | null>(null)
const printed = ref(false)
const busy = ref(false)
const countyDigits = 6 // of a county's code: its own box makes the county, in administration
const admins = ref(newAdmins())
const form = ref({
  code: '',
  organisation: '',
  name: '',
  county_name: '',
  older_county: false,
  time_checked: false,
  time_source: '' as '' | 'ntp' | 'own',
  time_server: '',
})

const titles = { code: 'setup.code', organisation: 'admin.organisation', clock: 'setup.clock', admins: 'setup.admins' } as const
type Step = keyof typeof titles
const at = ref<Step>('code')
const near = 60_000 // ms by which two clocks may differ and still confirm each other
const wantsClock = ref(false)
/** Nobody is asked about a clock that this PC's confirms. */
const asksClock = computed(() => wantsClock.value || (!!state.value && (!state.value.clock_ok || Math.abs(now() - Date.now()) > near)))
const steps = computed(() => (Object.keys(titles) as Step[]).filter((step) => step !== 'clock' || asksClock.value))
const index = computed(() => steps.value.indexOf(at.value))
const filled = computed(() => ({
  code: form.value.code.trim().length >= 4,
  organisation: !!form.value.organisation && (!!state.value?.organisations.length || !!form.value.name.trim()),
  clock: form.value.time_checked && (form.value.time_source === 'own' || !!(form.value.time_source && form.value.time_server.trim())),
  admins: complete(admins.value),
}))
function stepOf(field: string): Step {
  if (field.startsWith('admins') || field === 'director') return 'admins'
  if (field.startsWith('time_')) return 'clock'
  return field === 'code' ? 'code' : 'organisation'
}

/** The box checks each step before the next one is shown. */
async function advance() {
  const { code, organisation, name, ...rest } = form.value
  const time = { time_source: (asksClock.value && rest.time_source) || 'own', time_server: rest.time_server.trim() } as const
  if (at.value === 'admins') {
    const checked = { time_checked: !asksClock.value || rest.time_checked, browser_time: Date.now() }
    const body = { ...form.value, ...time, ...checked, ...adminsOf(admins.value) }
    sheet.value = await api.post('/setup', { body, key: newKey(), anonymous: true })
    return
  }
  const body = { code, ...(at.value === 'organisation' && { organisation, name }), ...(at.value === 'clock' && time) }
  await api.post('/setup/check', { body, key: newKey(), anonymous: true })
  wantsClock.value = asksClock.value // The step stays once the clock has been set.
  at.value = steps.value[index.value + 1]
}
async function next() {
  if (!filled.value[at.value] || busy.value) return
  busy.value = true
  problem.value = ''
  errors.value = {}
  try {
    await advance()
  } catch (e) {
    errors.value = e instanceof ApiError && e.problem.code === 'bad_setup_code' ? { code: sentence(e) } : fieldErrors(e)
    const wrong = Object.keys(errors.value)[0]
    if (wrong !== 'code') problem.value = sentence(e)
    if (wrong) at.value = stepOf(wrong)
    wantsClock.value ||= at.value === 'clock'
  } finally {
    busy.value = false
  }
}
const first = computed(() => adminsOf(admins.value).admins[0])
/** Signs the first administrator in. If that is refused, the console asks for the sign-in itself and says why. */
function enter() {
  const { username, password } = first.value
  void Promise.allSettled([api.post('/session', { body: { username, password }, anonymous: true })]).then(() => location.assign('/app'))
}
</script>

<template>
  <main class="setup">
    <header class="row noprint">
      <img src="/assets/icon.svg" alt="" width="36" height="36">
      <h1 class="grow">{{ t('app.name') }} · {{ t('setup.title') }}</h1>
      <a :href="`${manual()}/install`" target="_blank" rel="noopener">{{ t('help.manual') }}</a>
      <button type="button" class="btn link" @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</button>
    </header>
    <TabBar v-if="state?.needed && !sheet" v-model="way" class="ways" :tabs="ways" :label="t('first.way')" />
    <template v-if="sheet">
      <JoinProgress v-if="way === 'join'" v-model:name="sheet.name" />
      <EmergencySheet v-model:printed="printed" :sheet="sheet" @enter="enter" />
      <StepCounty
        v-if="printed && way !== 'join' && form.organisation.length > countyDigits" :username="first.username" :password="first.password"
      />
    </template>
    <section v-else-if="away" class="card">
      <p class="error" role="alert">{{ away }}</p>
      <p><button type="button" class="btn" @click="load">{{ t('common.retry') }}</button></p>
    </section>
    <LoadState v-else-if="!state" problem="" />
    <section v-else-if="!state.needed" class="card">{{ t('setup.already') }} <a href="/app">{{ t('sign.in') }}</a></section>
    <RestorePage v-else-if="way === 'restore'" />
    <JoinPage v-else-if="way === 'join'" v-model:admins="admins" @founded="foundedToJoin" />
    <form v-else class="card wizard" @submit.prevent="next">
      <ol class="steps">
        <li v-for="(step, n) in steps" :key="step" :class="{ green: n < index }" :aria-current="n === index ? 'step' : undefined">
          <span class="mark" aria-hidden="true">{{ n < index ? '✓' : n + 1 }}</span>{{ t(titles[step]) }}
        </li>
      </ol>
      <div class="body">
        <FormField v-if="at === 'code'" :label="t('setup.code')" control="s-code" required :error="errors.code">
          <input id="s-code" v-model="form.code" class="input" autofocus autocomplete="off" maxlength="16">
          <p class="soft">{{ t('setup.codeHint') }}</p>
        </FormField>
        <StepOrganisation
          v-else-if="at === 'organisation'"
          v-model:organisation="form.organisation"
          v-model:name="form.name"
          v-model:county="form.county_name"
          v-model:older="form.older_county"
          v-model:clock="wantsClock"
          :known="state.organisations"
          :errors="errors"
        />
        <StepClock
          v-else-if="at === 'clock'"
          v-model:checked="form.time_checked"
          v-model:source="form.time_source"
          v-model:server="form.time_server"
          :state="state"
          :code="form.code"
          :errors="errors"
          @again="load"
        />
        <StepAdmins v-else v-model="admins" :errors="errors" />
      </div>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <footer class="row">
        <button v-if="index > 0" type="button" class="btn" @click="at = steps[index - 1]">{{ t('setup.back') }}</button>
        <span class="grow" />
        <button type="submit" class="btn main" :disabled="!filled[at] || busy">
          {{ t(at === 'admins' ? 'setup.found' : 'setup.next') }}
        </button>
      </footer>
    </form>
  </main>
</template>

<style scoped>
.setup { max-width: 860px; margin: 0 auto; padding: 28px 16px; }
header { margin-bottom: 20px; }
.ways { margin-bottom: 14px; }
.wizard { display: grid; gap: 20px; padding: 26px; }
.steps { display: flex; padding: 0; color: var(--soft); list-style: none; }
.steps li { flex: 1; padding-bottom: 8px; border-bottom: 3px solid; text-align: center; }
.steps [aria-current] { color: var(--brand); font-weight: 600; }
.mark { display: block; width: 26px; margin: 0 auto 4px; border: 2px solid; border-radius: 50%; line-height: 22px; }
.body { min-height: 220px; }
@media print {
  .noprint { display: none; }
  .setup { padding: 0; max-width: none; }
}
</style>
