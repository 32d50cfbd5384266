<script setup lang="ts">
// For grid members and village cadres: my day, a report, one matter.
// The place is in the address after #, so that "back" works as expected.
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { callOf } from '../inbox/rows'
import FeatureSlot from '../kit/FeatureSlot.vue'
import { renewed, useApp } from '../shared/app'
import { lang, otherLang, shortTime } from '../shared/i18n'
import { later, loadAll } from '../shared/later'
import { connected, lost, notice } from '../shared/live'
import { Delay } from '../shared/pending'
import { signOut } from '../shared/person'
import { unheard, useTask } from '../shared/resource'
import { silent, useSound } from '../shared/sound'
import { useBell } from '../shared/stores/bell'
import { useReference } from '../shared/stores/reference'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import { takeRest } from '../shared/offline/along'
import '../shared/offline/looks'
import { keepPage, newer, takeNewer } from '../shared/offline/worker'
import OutboxList from '../shared/offline/OutboxList.vue'
import { drain, items, waiting } from '../shared/offline/post'
import { t } from '../shared/offline/words'
import { contextOf, done, go, refreshFeatures, slots } from './frameslots'
import PhoneSignIn from './PhoneSignIn.vue'
import PhoneTasks from './PhoneTasks.vue'

const UndoNotice = later(() => import('../forms/UndoNotice.vue'))
const ScreeningQuestions = later(() => import('../forms/screening/ScreeningQuestions.vue'))
const PhoneRecord = later(() => import('./PhoneRecord.vue'))
const PhoneReportState = later(() => import('./PhoneReportState.vue'))
const PhonePage = later(() => import('./PhonePage.vue'))
const PhoneIntake = later(() => import('./PhoneIntake.vue'))
const calm = 1000 // ms after the first picture, from which the rest is fetched
const session = useSession()
const workbench = useWorkbench()
const reference = useReference()
const known = computed(() => !!reference.catalogue && reference.organisations.length > 0)
const bell = useBell()
bell.aside = true
const { ready, problem, start } = useApp(() => {
  if (session.runsDesk) void bell.loadAlarms().catch(() => undefined) // as the console does, it keeps those it knows
  refreshFeatures()
  return !session.signInNeeded && workbench.load()
}, undefined, true)
useSound(() => ready.value)
const resting = new Delay('offline copy')
// Also when a signal comes: a page that opened without one has not heard of a new release.
watch([() => ready.value && known.value, connected], ([stands, heard], [stood]) => {
  if (!stands || (stood && !heard)) return
  void drain()
  resting.start(calm, () => Promise.all([loadAll(true), takeRest()]).then(keepPage))
}, { immediate: true })
watch(renewed, keepPage)

const address = ref(location.hash.slice(1).split('/'))
const place = computed(() => address.value[0])
const id = computed(() => address.value[1])
const context = computed(() => contextOf(place.value, id.value))
const screen = computed(() => slots.find((slot) => slot.at === 'screen' && slot.when?.(context.value)))
const tabs = { '': 'day', map: 'map', book: 'book', outbox: 'outbox' } as const
/** closed: without a session one can still write a report, since the signal may be gone again before one has signed in. */
const closed = computed(() => session.signInNeeded && (place.value !== 'report' || !session.session?.seal))
const emergency = computed(() => bell.emergencies.find((s) => s.record !== id.value))
const unsent = computed(() => items.value.filter((x) => x.state !== 'accepted').length)

function moved() {
  unheard.value = ''
  address.value = location.hash.slice(1).split('/')
  window.scrollTo(0, 0)
}
const back = () => (place.value === 'map' ? history.back() : go(''))
const { problem: stays, run } = useTask()
const leave = () => run(async () => (!waiting.value.length || confirm(t('leaveWaiting', { n: waiting.value.length }))) && signOut())
watch(address, () => place.value === 'r' && bell.seen(id.value), { immediate: true })
onMounted(() => window.addEventListener('hashchange', moved))
onBeforeUnmount(() => window.removeEventListener('hashchange', moved))
</script>

<template>
  <main v-if="screen?.anonymous && !ready" class="phone"><component :is="screen.view" /></main>
  <PhoneSignIn v-else-if="session.signInNeeded && !ready" />
  <main v-else-if="!ready" class="boot">
    <div v-if="problem" class="card stack">
      <p class="error" role="alert">{{ problem }}</p>
      <button type="button" class="btn main" @click="start">{{ t('common.retry') }}</button>
    </div>
    <p v-else class="soft" aria-busy="true">{{ t('common.loading') }}</p>
  </main>
  <template v-else>
    <header class="bar">
      <a v-if="id || !(place in tabs)" href="#" @click.prevent="back">‹ {{ t('common.back') }}</a>
      <b class="grow">{{ session.session!.box.organisation_name }}</b>
      <span v-if="lost && !session.signInNeeded" class="lost">▲ {{ t('line.short') }}</span>
      <button type="button" @click="otherLang">{{ lang === 'en' ? '中文' : 'EN' }}</button>
      <button type="button" @click="leave">{{ t('nav.out') }}</button>
    </header>
    <a v-if="emergency && !session.signInNeeded" class="go wrap" :href="`#r/${emergency.record}`">
      <span role="alert">● {{ callOf(emergency) }} · {{ emergency.text }} ›</span>
    </a>
    <aside v-if="session.session!.box.demo" class="demo">{{ t('app.demo') }}</aside>
    <p v-if="notice" class="notice" role="alert">▲ {{ notice[lang] }}</p>
    <FeatureSlot v-if="!closed" at="notice" :slots="slots" :context="context" />
    <p v-if="lost && workbench.bench && !place && !closed" class="notice" role="status">
      {{ t('asOf', { time: shortTime(workbench.bench.as_of) }) }}
    </p>
    <p v-else-if="!lost && workbench.problem" class="error" role="alert">{{ workbench.problem }}</p>
    <p v-if="stays" class="error" role="alert">{{ stays }}</p>
    <button v-if="newer && !place" type="button" class="btn notice" @click="takeNewer">{{ t('newer') }}</button>
    <main class="phone" :class="{ closed }">
      <FeatureSlot v-if="!session.signInNeeded" at="top" :slots="slots" :context="context" />
      <p v-if="place && !known" class="soft" aria-busy="true">{{ t('common.loading') }}</p>
      <PhoneRecord v-else-if="place === 'r'" :id="id" :key="id" :step="address[2]" />
      <PhoneIntake v-else-if="place === 'new'" :key="id" :refused="id" @done="(to?: string) => done(to && `r/${to}`)" @cancel="go('')" />
      <OutboxList v-else-if="place === 'outbox'" v-slot="{ record }" all><PhoneReportState :id="record" /></OutboxList>
      <component :is="screen.view" v-else-if="screen" :key="`${place}/${id}`" v-bind="screen.props?.(context)" />
      <PhonePage v-else-if="place" :path="place"><PhoneTasks v-if="!session.signInNeeded" /></PhonePage>
      <PhoneTasks v-else-if="!session.signInNeeded" />
      <p v-if="unheard" class="error" role="alert">{{ unheard }}</p>
    </main>
    <nav v-if="!id && place in tabs && !session.signInNeeded">
      <a v-for="(name, to) in tabs" :key="to" :href="`#${to}`" :aria-current="to === place ? 'page' : undefined">
        {{ t(name) }} <b v-if="to === 'outbox' && unsent" class="num">{{ unsent }}</b>
      </a>
    </nav>
    <p v-if="silent" class="note silent" role="status">▲ {{ t('alarm.silent') }}</p>
    <UndoNotice v-if="known" phone />
    <ScreeningQuestions v-if="known" />
    <div v-if="closed" class="over">
      <PhoneSignIn over><a class="btn link" href="#report">{{ t('reportFirst') }}</a></PhoneSignIn>
    </div>
  </template>
</template>

<style scoped>
.boot { min-height: 100vh; display: grid; place-items: center; padding: 16px; }
.bar {
  position: sticky; top: 0; z-index: 5; display: flex; align-items: center; gap: 4px; min-height: 52px;
  padding: 2px 12px; background: var(--brand); color: var(--on-brand);
}
.bar a, .bar button {
  min-height: 44px; padding: 8px; border: 0; background: none; color: inherit; line-height: 28px; text-decoration: none;
}
.bar b { padding-left: 4px; font-size: 1.0625rem; }
.go {
  position: sticky; top: 52px; z-index: 5; display: block; padding: 12px 14px; background: #961a20; color: #fff; font-weight: 700;
  text-decoration: none;
}
.go span { display: -webkit-box; overflow: hidden; line-height: 1.5rem; -webkit-box-orient: vertical; -webkit-line-clamp: 2; }
.go ~ div :deep(.undo-notice.phone) { top: calc(80px + 3rem); } /* It must not cover the red bar. */
.demo { background: var(--amber-pale); color: var(--amber); font-size: 13px; text-align: center; }
.lost { padding: 0 6px; border-radius: 4px; background: #fff; color: var(--red); font-size: 14px; }
.bar ~ :deep(.notice) { padding: 10px 14px; background: var(--amber-pale); color: var(--amber); font-weight: 600; }
.phone { max-width: 720px; margin: 0 auto; padding: 12px 12px 5.5rem; }
.closed { visibility: hidden; }
.over { position: fixed; inset: 0; z-index: 40; overflow: auto; display: grid; place-items: center; background: rgba(8, 30, 60, .7); }
/* It floats and lets taps through, so the tap that removes it moves nothing and reaches its target. */
.silent { position: fixed; right: 12px; bottom: 4rem; left: 12px; z-index: 6; pointer-events: none; }
.notice.btn { width: 100%; border: 0; border-radius: 0; }
nav {
  position: fixed; right: 0; bottom: 0; left: 0; z-index: 5; display: flex; border-top: 1px solid var(--line); background: var(--card);
}
nav a { flex: 1 1 auto; padding: 14px 2px; color: var(--soft); text-align: center; text-decoration: none; white-space: nowrap; }
nav a[aria-current] { box-shadow: inset 0 3px var(--brand); color: var(--brand); font-weight: 700; }
nav b { padding: 0 .45em; border-radius: 1em; background: var(--amber); color: #fff; }
</style>
