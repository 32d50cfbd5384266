<script setup lang="ts">
// For grid members and village cadres: my tasks, a new report, one matter.
// The place is in the address after #, so that "back" works as expected.
import { computed, defineAsyncComponent, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { useApp } from '../shared/app'
import { pages } from '../shared/features'
import { lang, otherLang, say, t } from '../shared/i18n'
import { later, loadAll } from '../shared/later'
import { lost, notice } from '../shared/live'
import { signOut } from '../shared/person'
import { useBell } from '../shared/stores/bell'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import PhoneCalls from '../features/duty/PhoneCalls.vue'
import PhoneIntake from './PhoneIntake.vue'
import PhoneRecord from './PhoneRecord.vue'
import PhoneSignIn from './PhoneSignIn.vue'
import PhoneTasks from './PhoneTasks.vue'

const PhoneDecisions = later(() => import('../features/decisions/PhoneDecisions.vue'))
const PhoneDuty = later(() => import('../features/duty/PhoneDuty.vue'))
const calm = 3000 // ms after which they are loaded
const session = useSession()
const workbench = useWorkbench()
const bell = useBell()
bell.aside = true
const { ready, problem, start } = useApp(() => {
  if (session.runsDesk) void bell.loadAlarms().catch(() => undefined) // as the console does, it keeps those it knows
  return !session.signInNeeded && workbench.load()
}, async () => window.setTimeout(() => loadAll(true), calm))
const place = ref(location.hash.slice(1))
const own = computed(() => pages.filter((p) => p.phone && p.may?.(session)))
const opened = computed(() => own.value.find((p) => p.path === place.value))
const View = computed(() => opened.value && defineAsyncComponent(opened.value.view))
const recordID = computed(() => (place.value.startsWith('r/') ? place.value.slice(2) : ''))

function moved() {
  place.value = location.hash.slice(1)
  window.scrollTo(0, 0)
}
const go = (hash: string) => { location.hash = hash }
watch(recordID, (id) => id && bell.seen(id), { immediate: true })
onMounted(() => window.addEventListener('hashchange', moved))
onBeforeUnmount(() => window.removeEventListener('hashchange', moved))
</script>

<template>
  <PhoneSignIn v-if="session.signInNeeded && !ready" />
  <main v-else-if="!ready" class="boot">
    <div v-if="problem" class="card stack">
      <p class="error" role="alert">{{ problem }}</p>
      <button type="button" class="btn main" @click="start">{{ t('common.retry') }}</button>
    </div>
    <p v-else class="soft" aria-busy="true">{{ t('common.loading') }}</p>
  </main>
  <template v-else>
    <header class="bar">
      <a v-if="place" href="#">‹ {{ t('common.back') }}</a>
      <b class="grow">{{ session.session!.box.organisation_name }}</b>
      <span v-if="lost" class="lost">▲ {{ t('line.short') }}</span>
      <button type="button" @click="otherLang">{{ lang === 'en' ? '中文' : 'EN' }}</button>
      <button type="button" @click="signOut">{{ t('nav.out') }}</button>
    </header>
    <p v-if="notice" class="notice" role="alert">▲ {{ notice[lang] }}</p>
    <p v-if="workbench.problem" class="error" role="alert">{{ workbench.problem }}</p>
    <main class="phone" :class="{ closed: session.signInNeeded }">
      <PhoneCalls />
      <PhoneRecord v-if="recordID" :id="recordID" :key="recordID" />
      <PhoneIntake v-else-if="place === 'new'" @done="(id) => go(`r/${id}`)" @cancel="go('')" />
      <PhoneDuty v-else-if="['now', 'handover', 'relief'].includes(place)" :key="place" :part="place" @taken="go('now')" @cancel="go('')" />
      <PhoneDecisions v-else-if="place === 'decisions'" />
      <template v-else-if="opened">
        <h1>{{ say(opened.title) }}</h1>
        <View />
      </template>
      <template v-else>
        <PhoneTasks />
        <p class="own"><a v-for="p in own" :key="p.path" :href="`#${p.path}`">{{ say(p.title) }}</a></p>
      </template>
    </main>
    <div v-if="session.signInNeeded" class="over"><PhoneSignIn over /></div>
  </template>
</template>

<style scoped>
.boot { min-height: 100vh; display: grid; place-items: center; padding: 16px; }
.bar {
  position: sticky; top: 0; z-index: 5; display: flex; align-items: center; gap: 4px; min-height: 52px;
  padding: 2px 12px; background: var(--brand); color: #fff;
}
.bar a, .bar button { min-height: 44px; padding: 8px; border: 0; background: none; color: #fff; line-height: 28px; text-decoration: none; }
.bar b { padding-left: 4px; font-size: 17px; }
.lost { padding: 0 6px; border-radius: 4px; background: #fff; color: var(--red); font-size: 14px; }
.notice { padding: 10px 14px; background: var(--amber-pale); color: var(--amber); font-weight: 600; }
.phone { max-width: 720px; margin: 0 auto; padding: 12px 12px 40px; }
.phone > h1 { margin-bottom: 8px; }
.own { display: flex; flex-wrap: wrap; gap: 0 12px; justify-content: center; padding: 20px 0; }
.own a { padding: 10px; }
.closed { visibility: hidden; }
.over { position: fixed; inset: 0; z-index: 40; overflow: auto; display: grid; place-items: center; background: rgba(8, 30, 60, .7); }
</style>
