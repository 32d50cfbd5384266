<script setup lang="ts">
// The frame of the console: the menu on the left; the search box, the status and the alarm bar above;
// the tabs of the current place and the page in the middle; and the keys that work everywhere.
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import FeatureSlot from '../../kit/FeatureSlot.vue'
import TabBar from '../../kit/TabBar.vue'
import { useListViews } from '../../list/views'
import { renewed } from '../../shared/app'
import { dateTime, hourMinute, lang } from '../../shared/i18n'
import { creatable } from '../../shared/intake/kinds'
import { connected, heard, notice, serverNow } from '../../shared/live'
import { stale, unheard } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import { menuOf, whereIs, type Place } from './nav'
import PersonMenu from './PersonMenu.vue'
import SearchBox from './SearchBox.vue'
import SideMenu from './SideMenu.vue'
import { slots } from './slots'
import StatusLine from './StatusLine.vue'
import { t } from './words'
import { keysOf, shortcutOf } from '../keys'
import { AdminInbox, HelpOverlay } from '../later'
import BellBar from './BellBar.vue'

const route = useRoute()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const help = ref(false)
const search = ref<InstanceType<typeof SearchBox>>()
/** In a narrow window the menu opens over the page. */
const drawer = ref(false)

const menu = computed(() => menuOf(session))
const listViews = useListViews()
/** The first view is the menu place itself. */
const views = computed(() => listViews.value.slice(1).map(({ title, ...view }) => ({ ...view, text: title })))
const mayBegin = computed(() => !session.onlyAdmin && creatable().length > 0)
const where = computed(() => whereIs(menu.value, route.fullPath))
const tabs = computed(() =>
  (where.value && where.value.place.id !== 'matters' ? where.value.place.tabs.map((tab) => ({ ...tab, id: tab.to })) : []))
/** A matter has no place of its own, so the place from which it was opened stays marked. */
const marked = shallowRef<Place>()
watch(() => route.fullPath, () => {
  drawer.value = false
  if (route.name !== 'r') marked.value = where.value?.place
}, { immediate: true })

function moveInList(step: number) {
  const all = [...document.querySelectorAll<HTMLElement>('.rows a, [data-stop]')]
  const at = all.indexOf(document.activeElement as HTMLElement) + step
  all[Math.max(0, Math.min(all.length - 1, at))]?.focus()
}
/** follow opens links of lists without loading the console again. */
function follow(e: MouseEvent) {
  const a = (e.target as Element).closest('a')
  const plain = e.button === 0 && !e.ctrlKey && !e.metaKey && !e.shiftKey && !e.altKey
  if (!a || a.target || !plain || e.defaultPrevented || a.origin !== location.origin || !a.pathname.startsWith('/app/')) return
  e.preventDefault()
  void router.push(a.pathname.slice('/app'.length) + a.search)
}
function onKey(e: KeyboardEvent) {
  const shortcut = shortcutOf(e)
  if (!shortcut || session.signInNeeded) return
  if (session.onlyAdmin && !['help', 'palette', 'search'].includes(shortcut)) return
  e.preventDefault()
  if (shortcut === 'palette' || shortcut === 'search') search.value?.focus()
  else if (shortcut === 'select') document.activeElement?.closest('li, tr')?.querySelector<HTMLElement>('input[type=checkbox]')?.click()
  else if (shortcut === 'new') void router.push('/new')
  else if (shortcut === 'help') help.value = !help.value
  else moveInList(shortcut === 'next' ? 1 : -1)
}
watch(() => session.session?.user.id, (person) => keysOf(person ?? ''), { immediate: true })
onMounted(() => window.addEventListener('keydown', onKey))
onBeforeUnmount(() => window.removeEventListener('keydown', onKey))

// What the page knows, and of when that is.
const away = computed(() => !connected.value && heard.value > 0)
const oldest = computed(() => [...stale.values()].sort((a, b) => a.since - b.since)[0])
function again() {
  workbench.tick++
  if (!session.onlyAdmin) void workbench.load()
}
</script>

<template>
  <div class="shell" :class="{ drawer }" @keydown.esc="drawer = false">
    <a class="skip" href="#page">{{ t('nav.skip') }}</a>
    <button type="button" class="btn opener noprint" :aria-expanded="drawer" @click="drawer = !drawer">☰ {{ t('frame.menu') }}</button>
    <SideMenu :menu="menu" :views="views" :current="marked" :may-begin="mayBegin" @help="help = true" @click="drawer = false" />
    <div class="main" @pointerdown="drawer = false">
      <header class="top noprint">
        <SearchBox ref="search" :menu="menu" :views="views" />
        <span class="gap" />
        <a v-if="renewed" :href="route.fullPath === '/' ? '/app' : `/app${route.fullPath}`" class="small">▲ {{ t('line.renewed') }}</a>
        <span v-if="session.session!.break_glass" class="glass">▲ {{ t('sign.glassOn') }}</span>
        <span v-if="session.session!.box.demo" class="demo" :title="t('app.demo')">{{ t('frame.demo') }}</span>
        <StatusLine :menu="menu" />
        <time class="clock">{{ dateTime(serverNow) }}</time>
        <PersonMenu :pages="menu.find((place) => place.id === 'person')?.tabs ?? []" />
      </header>
      <p v-if="notice" class="away noprint" role="alert">▲ {{ notice[lang] }}</p>
      <FeatureSlot at="notice" :slots="slots" :context="null" />
      <p v-if="away" class="row away noprint" role="status">▲ {{ t('line.away', { time: hourMinute(heard) }) }}</p>
      <p v-else-if="oldest" class="row away noprint" role="status">
        <span>▲ {{ t('line.stale', { time: hourMinute(oldest.since) }) }} {{ oldest.why }}</span>
        <button type="button" class="btn small" @click="again">{{ t('common.retry') }}</button>
      </p>
      <BellBar class="noprint" :overdue="views.find((view) => view.id === 'overdue')" />
      <AdminInbox v-if="session.onlyAdmin" />
      <TabBar v-if="tabs.length > 1" class="place-tabs" :tabs="tabs" :label="where!.place.text" :model-value="where!.tab?.to" />
      <p v-if="unheard" class="error" role="alert">{{ unheard }}</p>
      <main id="page" class="page" tabindex="-1" @click="follow">
        <RouterView />
      </main>
    </div>
    <FeatureSlot at="overlay" :slots="slots" :context="null" />
    <HelpOverlay v-if="help" @close="help = false" />
  </div>
</template>

<style scoped>
.shell { display: grid; grid-template-columns: 184px minmax(0, 1fr); min-height: 100vh; }
.skip { position: absolute; left: -999px; }
.skip:focus { left: 8px; top: 8px; z-index: 50; padding: 8px; background: var(--card); }
.opener { display: none; }
.side { position: sticky; top: 0; height: 100vh; }
.main { min-width: 0; display: flex; flex-direction: column; }
/* What is wrong takes a second line within the bar, and moves nothing. */
.top {
  position: relative; z-index: 21; display: flex; align-items: center; gap: 4px 14px; min-height: 46px; padding: 2px 12px 2px 18px;
  border-bottom: 1px solid var(--line); background: var(--card);
}
.palette { flex: 0 100 400px; min-width: 150px; }
.gap { flex: 1; margin-left: -14px; }
.demo { flex: none; padding: 1px 8px; border-radius: 4px; background: var(--amber-pale); color: var(--amber); font-size: 13px; }
.glass { color: var(--red); font-size: 13px; font-weight: 600; }
.clock { flex: none; color: var(--soft); font-size: 13px; }
.main > :deep(.away) { padding: 6px 18px; border-bottom: 1px solid var(--line); background: var(--amber-pale); color: var(--amber); }
.place-tabs { padding: 0 18px; background: var(--card); }
.page { --page-top: 12px; --page-side: 18px; position: relative; flex: 1; padding: var(--page-top) var(--page-side) 40px; outline: none; }
@media (min-width: 1001px) and (min-height: 501px) {
  .top { position: sticky; top: 0; }
}
@media (max-width: 1000px) {
  .shell { grid-template-columns: minmax(0, 1fr); }
  .opener { position: absolute; top: 7px; left: 8px; z-index: 22; display: block; width: 80px; padding: 3px 0; }
  .shell > .side { position: fixed; top: 0; left: 0; z-index: 40; display: none; width: 220px; box-shadow: 0 0 24px rgba(0, 0, 0, .5); }
  .drawer > .side { display: flex; }
  .top { flex-wrap: wrap; justify-content: flex-end; gap: 2px 10px; padding: 6px 8px 6px 96px; }
  .palette { flex: 1 1 100px; min-width: 0; }
  .gap, .clock { display: none; }
  .page { --page-top: 8px; --page-side: 12px; }
  .place-tabs { padding: 0 12px; }
}
@media print {
  .shell { display: block; }
}
</style>
