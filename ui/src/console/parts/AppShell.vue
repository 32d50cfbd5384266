<script setup lang="ts">
// The frame of the console: menu on the left, the line, the clock and the
// bell above, the page in the middle; keys that work everywhere.
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { RouterLink, useRoute, useRouter } from 'vue-router'
import { renewed } from '../../shared/app'
import { dateTime, hourMinute, lang, otherLang, t } from '../../shared/i18n'
import { calls, connected, heard, line, lineBad, lost, notice, serverNow } from '../../shared/live'
import { manual } from '../../shared/manual'
import { signOut } from '../../shared/person'
import { stale, unheard } from '../../shared/resource'
import { useDecisions } from '../../shared/stores/decisions'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import SheetOffer from '../../features/duty/SheetOffer.vue'
import { here } from '../../shared/here'
import { keysOf, letters, shortcutOf } from '../keys'
import { summons } from '../../features/callout/own'
import { CallBar, CommandPalette, HeldSends, HelpOverlay, SummonsCards } from '../later'
import { currentOf, entries, personal } from '../nav'
import { nextTheme, theme } from '../theme'
import BellBar from './BellBar.vue'

const route = useRoute()
const router = useRouter()
const session = useSession()
const workbench = useWorkbench()
const decisions = useDecisions()
const help = ref(false)
const palette = ref(false)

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
  if (session.isAdmin && !['help', 'palette'].includes(shortcut)) return
  if (shortcut === 'undo' && !here.value?.undo) return
  e.preventDefault()
  if (shortcut === 'palette') palette.value = !palette.value
  else if (shortcut === 'undo') here.value?.undo?.()
  else if (shortcut === 'select') document.activeElement?.closest('li')?.querySelector<HTMLElement>('input[type=checkbox]')?.click()
  else if (shortcut === 'new') void router.push('/new')
  else if (shortcut === 'search') void router.push('/search')
  else if (shortcut === 'help') help.value = !help.value
  else moveInList(shortcut === 'next' ? 1 : -1)
}
watch(() => session.session?.user.id, (person) => keysOf(person ?? ''), { immediate: true })
onMounted(() => window.addEventListener('keydown', onKey))
onBeforeUnmount(() => window.removeEventListener('keydown', onKey))

const troubled = computed(() => lineBad.value ?? session.session!.box.line_bad)
// What the page knows, and of when that is.
const away = computed(() => !connected.value && heard.value > 0)
const oldest = computed(() => [...stale.values()].sort((a, b) => a.since - b.since)[0])
function again() {
  workbench.tick++
  if (!session.isAdmin) void workbench.load()
}

const own = computed(() => personal(session)[0])
const menu = computed(() => entries(session, decisions.count))
const current = computed(() => currentOf(menu.value.flatMap((g) => g.items), route.fullPath))
</script>

<template>
  <div class="shell">
    <a class="skip" href="#page">{{ t('nav.skip') }}</a>
    <aside class="side noprint">
      <p class="brand">
        <img src="/assets/icon.svg" alt="" width="30" height="30">
        <span><b>{{ session.session!.box.organisation_name }}</b>{{ t('app.name') }}</span>
      </p>
      <nav :aria-label="t('nav.main')">
        <template v-for="group in menu" :key="group.title">
          <p class="group">{{ group.title }}</p>
          <RouterLink
            v-for="e in group.items"
            :key="e.to"
            :to="e.to"
            :class="{ current: current === e.to }"
            :aria-current="current === e.to ? 'page' : undefined"
          >
            <el-icon :size="18" aria-hidden="true"><component :is="e.icon" /></el-icon>
            <span class="grow">{{ e.text }}</span>
            <b v-if="e.count" class="count num">{{ e.count }}</b>
            <kbd v-if="e.to === '/new'">Alt+N</kbd>
            <kbd v-if="e.to === '/search'">{{ letters.search }}</kbd>
          </RouterLink>
        </template>
      </nav>
      <div class="help">
        <a :href="manual()" target="_blank" rel="noopener">{{ t('help.manual') }}</a>
        <button type="button" @click="help = true">{{ t('help.title') }} <kbd>{{ letters.help }}</kbd></button>
      </div>
    </aside>

    <div class="main">
      <header class="top noprint">
        <span class="line" :class="lost ? 'lost' : troubled ? 'bad' : 'ok'" role="status">
          <span aria-hidden="true">{{ lost || troubled ? '▲' : '●' }}</span>
          {{ lost ? t('line.lost') : line?.[lang] ?? session.session!.box.line }}
        </span>
        <a v-if="renewed" :href="route.fullPath === '/' ? '/app' : `/app${route.fullPath}`" class="line">▲ {{ t('line.renewed') }}</a>
        <span v-if="session.session!.box.demo" class="demo">{{ t('app.demo') }}</span>
        <span v-if="session.session!.break_glass" class="glass">▲ {{ t('sign.glassOn') }}</span>
        <span class="grow" />
        <time class="now">{{ dateTime(serverNow) }}</time>
        <component :is="own ? RouterLink : 'span'" class="who" :to="own?.to" :title="own?.text">
          {{ session.session!.user.name }}<small>{{ session.session!.grants[0]?.role_title }}</small>
        </component>
        <span class="ways">
          <el-button text @click="palette = true">{{ t('palette.open') }} <kbd>Ctrl+K</kbd></el-button>
          <el-button text :aria-pressed="theme === 'dark'" @click="nextTheme">{{ t('theme.dark') }}</el-button>
          <el-button text @click="otherLang">{{ lang === 'en' ? '中文' : 'English' }}</el-button>
          <el-button text @click="signOut">{{ t('nav.out') }}</el-button>
        </span>
      </header>
      <p v-if="notice" class="away noprint" role="alert">▲ {{ notice[lang] }}</p>
      <HeldSends v-if="workbench.bench?.held_sends" class="away noprint" />
      <p v-if="away" class="row away noprint" role="status">▲ {{ t('line.away', { time: hourMinute(heard) }) }}</p>
      <p v-else-if="oldest" class="row away noprint" role="status">
        <span>▲ {{ t('line.stale', { time: hourMinute(oldest.since) }) }} {{ oldest.why }}</span>
        <el-button size="small" @click="again">{{ t('common.retry') }}</el-button>
      </p>
      <BellBar class="noprint" />
      <p v-if="unheard" class="error" role="alert">{{ unheard }}</p>
      <main id="page" class="page" tabindex="-1" @click="follow">
        <RouterView />
      </main>
    </div>
    <SheetOffer />
    <SummonsCards v-if="summons?.items.length" />
    <CallBar v-if="calls" />
    <HelpOverlay v-if="help" v-model="help" />
    <CommandPalette v-if="palette" @close="palette = false" />
  </div>
</template>

<style scoped>
.shell { display: grid; grid-template-columns: 184px minmax(0, 1fr); min-height: 100vh; }
.skip { position: absolute; left: -999px; }
.skip:focus { left: 8px; top: 8px; z-index: 10; padding: 8px; background: var(--card); }
.side {
  position: sticky; top: 0; height: 100vh; overflow-y: auto; display: flex; flex-direction: column;
  padding: 14px 10px; background: var(--brand-deep); color: #e4edf8;
}
.brand { display: flex; gap: 10px; align-items: center; padding: 0 6px 14px; color: #fff; line-height: 1.35; }
.brand b { display: block; font-size: 17px; }
.brand span { font-size: 13px; }
.group { padding: 12px 10px 4px; font-size: 12px; color: #a9c3e2; }
nav a { display: flex; align-items: center; gap: 10px; padding: 5px 10px; border-radius: 6px; color: #e4edf8; text-decoration: none; }
nav a:hover { background: rgba(255, 255, 255, .08); }
nav a.current { background: var(--card); color: var(--brand); font-weight: 600; }
.count { padding: 0 7px; border-radius: 9px; background: #ffd166; color: #3d2b00; font-size: 13px; line-height: 18px; }
.help { margin-top: auto; }
.help > * {
  display: block; padding: 7px 10px; border: 0; background: none; color: #c5d7ec; font: inherit;
  text-decoration: none; cursor: pointer;
}
.main { min-width: 0; display: flex; flex-direction: column; }
.top {
  display: flex; align-items: center; gap: 4px 14px; flex-wrap: wrap; min-height: 46px; padding: 4px 20px;
  background: var(--card); border-bottom: 1px solid var(--line);
}
.line { font-size: 13px; }
.line.ok { color: var(--soft); }
.line.ok > span { color: var(--brand); }
@media (min-width: 1200px) {
  /* What is wrong takes a second line in the bar, and moves nothing. */
  .top { flex-wrap: nowrap; }
  .top > :not(.line) { flex-shrink: 0; }
  .line { min-width: 0; }
}
.line.bad {
  padding: 1px 8px; line-height: 1.35; border: 1px solid currentColor; border-radius: 4px;
  background: var(--amber-pale); color: var(--amber); font-weight: 600;
}
.line.lost { color: var(--red); font-weight: 600; }
.away { padding: 6px 20px; border-bottom: 1px solid var(--line); background: var(--amber-pale); color: var(--amber); }
.demo { padding: 1px 8px; border-radius: 4px; background: var(--amber-pale); color: var(--amber); font-size: 13px; }
.glass { color: var(--red); font-weight: 600; }
.now { font-size: 15px; color: var(--soft); }
.ways { display: flex; margin-right: -8px; }
.ways .el-button { padding: 8px; }
.who { font-weight: 600; color: inherit; text-decoration: none; }
a.who:hover { text-decoration: underline; }
.who small { margin-left: 6px; font-weight: 400; font-size: 13px; color: var(--soft); }
.page { --page-top: 12px; --page-side: 18px; position: relative; flex: 1; padding: var(--page-top) var(--page-side) 40px; outline: none; }
@media (max-width: 1000px) {
  .shell { grid-template-columns: minmax(0, 1fr); }
  .side { position: static; height: auto; flex-flow: row wrap; align-items: center; gap: 6px 0; padding: 6px 10px; }
  .side .brand { padding-bottom: 0; }
  .side nav { order: 1; display: flex; flex-wrap: wrap; }
  .side nav a { padding: 6px 8px; }
  .side nav kbd, .group, .help button { display: none; }
  .help { margin: 0 0 0 auto; }
}
@media print {
  .shell { display: block; }
}
</style>
