<script setup lang="ts">
// The menu at the left: the button for a new matter, the places with the list's views, and settings and help at the foot.
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useSession } from '../../shared/stores/session'
import { letters } from '../keys'
import { currentOf, isMain, type Entry, type Place } from './nav'
import { t } from './words'

type View = Entry & { id: string; hidden: boolean }
const props = defineProps<{ menu: Place[]; views: View[]; current?: Place; mayBegin: boolean }>()
defineEmits<{ help: [] }>()
const route = useRoute()
const session = useSession()
const settings = computed(() => props.menu.find((place) => place.id === 'settings'))
/** Administration unfolds while one of the settings is open. */
const administration = computed(() => (props.current?.id === 'settings' || props.current?.underSettings
  ? props.menu.filter((place) => place.underSettings && place.tabs.length)
  : []))
const shownViews = computed(() => props.views.filter((view) => !view.hidden || view === currentOf(props.views, route.fullPath)))
/** The list has no tabs: its views and the other pages of its place stand under it in the menu. */
const below = computed<(Entry & { id?: string })[]>(() =>
  [...shownViews.value, ...props.menu.find((p) => p.id === 'matters')?.tabs.slice(1) ?? []])
const currentBelow = computed(() => currentOf(below.value, route.fullPath))
const marks = (on: boolean) => ({ class: { current: on }, 'aria-current': on ? ('page' as const) : undefined })
</script>

<template>
  <aside class="side noprint">
    <p class="brand"><b>{{ session.session!.box.organisation_name }}</b>{{ t('app.name') }}</p>
    <RouterLink v-if="mayBegin" class="begin" to="/new" aria-keyshortcuts="Alt+N">
      <span class="grow">＋ {{ t('frame.new') }}</span> <small aria-hidden="true">Alt+N</small>
    </RouterLink>
    <nav :aria-label="t('nav.main')">
      <template v-for="place in menu.filter(isMain)" :key="place.id">
        <RouterLink class="place" :to="place.to" v-bind="marks(place.id === current?.id && !currentBelow)">
          <span class="grow">{{ place.text }}</span> <small v-if="place.count" class="count num">{{ place.count }}</small>
        </RouterLink>
        <RouterLink
          v-for="view in place.id === 'matters' ? below : []" :key="view.to" class="view" :to="view.to"
          v-bind="marks(view === currentBelow)"
        >
          <span class="grow">{{ view.text }}</span>
          <small v-if="view.count" class="count num" :class="{ late: view.id === 'overdue' }">{{ view.count }}</small>
        </RouterLink>
      </template>
    </nav>
    <div class="foot">
      <RouterLink v-if="settings" :to="settings.to" v-bind="marks(current?.id === 'settings')">{{ settings.text }}</RouterLink>
      <RouterLink v-for="place in administration" :key="place.id" class="view" :to="place.to" v-bind="marks(place.id === current?.id)">
        {{ place.text }}
      </RouterLink>
      <button type="button" @click="$emit('help')">
        <span class="grow">{{ t('frame.help') }}</span> <small aria-hidden="true">{{ letters.help }}</small>
      </button>
    </div>
  </aside>
</template>

<style scoped>
.side { display: flex; flex-direction: column; padding: 12px 10px; overflow-y: auto; background: var(--brand-deep); color: #e4edf8; }
.side > * { flex: none; }
.brand { padding: 0 8px 10px; color: #b4cbe6; font-size: 12px; line-height: 1.45; }
.brand b { display: block; color: #fff; font-size: 17px; }
a, button {
  display: flex; gap: 6px; align-items: center; width: 100%; padding: 6px 10px; border: 0; border-radius: 6px; background: none;
  color: inherit; font: inherit; text-align: left; text-decoration: none; overflow-wrap: anywhere; cursor: pointer;
}
a:hover, button:hover { background: rgba(255, 255, 255, .08); }
a.current { background: rgba(255, 255, 255, .16); color: #fff; font-weight: 700; }
small { color: #c5d7ec; font-size: 13px; }
.late { color: #ffc4be; font-weight: 700; }
.view { padding: 3px 10px 3px 22px; font-size: 13.5px; }
.begin, .begin:hover { margin-bottom: 8px; background: #fff; color: #0b4a8f; font-weight: 700; }
.begin { gap: 2px; white-space: nowrap; }
.begin:hover { background: #e9f1fa; }
.begin small { color: #46566a; }
.foot { margin-top: auto; padding-top: 12px; }
</style>
