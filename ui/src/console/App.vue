<script setup lang="ts">
import { useRouter } from 'vue-router'
import StepLayer from '../forms/StepLayer.vue'
import { mustStart } from '../shared/admin/start'
import { useApp } from '../shared/app'
import { askEarly } from '../shared/early'
import { t } from '../shared/i18n'
import { silent, useSound } from '../shared/sound'
import { useBell } from '../shared/stores/bell'
import { useModules } from '../shared/stores/modules'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import { homeOf } from './frame/nav'
import { workbenchPage } from './frame/pages'
import { refreshFeatures } from './frame/slots'
import { preload, SignIn } from './later'
import { useLock } from './lock'
import AppShell from './frame/AppShell.vue'
import { routes } from './routes'
import { useTitle } from '../shared/title'

const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
workbench.brief = true
const bell = useBell()
const modules = useModules()

function refresh() {
  // The bar keeps the alarms it knows; the state of the line is shown.
  void bell.loadAlarms().catch(() => undefined)
  refreshFeatures()
  return !session.onlyAdmin && (!session.signInNeeded || session.session?.locked) && workbench.load()
}
// An administrator has no workbench, also where an unknown address leads there.
router.beforeEach((to) => (session.onlyAdmin && to.meta.page === workbenchPage ? homeOf(session) : true))
router.afterEach((to) => { if (to.path.startsWith('/r/')) bell.seen(to.path.split('/')[2]) })
useLock()
useTitle()
const { ready, problem, start } = useApp(refresh, async () => {
  if (!session.onlyAdmin && router.options.history.location === '/') askEarly()
  const atRoot = router.options.history.location === '/'
  await Promise.all([router.isReady(), modules.load()])
  if (atRoot && (await mustStart(session))) await router.replace('/start')
  else if (router.currentRoute.value.path === '/') await router.replace(homeOf(session))
  preload(routes)
})
useSound(() => ready.value)
// What was entered on the last page, here or by a colleague, may have put a module to use.
router.afterEach((to, from) => { if (ready.value && to.path !== from.path) void modules.load() })
</script>

<template>
  <SignIn v-if="session.signInNeeded && !ready" />
  <main v-else-if="problem && !ready" class="boot">
    <div class="card">
      <p class="error" role="alert">{{ problem }}</p>
      <p><button type="button" class="btn main" @click="start">{{ t('common.retry') }}</button></p>
    </div>
  </main>
  <template v-else-if="ready">
    <AppShell :class="{ closed: session.signInNeeded }" />
    <StepLayer />
    <div v-if="session.signInNeeded" class="backdrop">
      <p v-if="silent" class="note" role="status">▲ {{ t('alarm.silent') }}</p>
      <SignIn over />
    </div>
  </template>
</template>

<style scoped>
.boot { min-height: 100vh; display: grid; place-items: center; }
.boot .card { display: grid; gap: 12px; }
.backdrop { position: fixed; inset: 0; z-index: 4000; display: grid; place-items: center; background: var(--brand-deep); }
.backdrop > .note { position: absolute; top: 8px; pointer-events: none; }
.closed { visibility: hidden; }
</style>
