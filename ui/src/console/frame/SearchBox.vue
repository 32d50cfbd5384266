<script setup lang="ts">
// The one search box. Its list of results comes later than the box, which is part of the first picture.
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useSession } from '../../shared/stores/session'
import { SearchResults } from '../later'
import type { Entry, Place } from './nav'
import { t } from './words'

defineProps<{ menu: Place[]; views: Entry[] }>()
const route = useRoute()
const session = useSession()
const input = ref<HTMLInputElement>()
const typed = ref('')
const open = ref(false)
/** How many steps the arrow keys have moved from the first result. */
const moved = ref(0)
/** Enter was pressed. The list takes its result as soon as it is there. */
const entered = ref(false)
const active = ref<string>()
let before: HTMLElement | null = null

function focus() {
  if (document.activeElement !== input.value) before = document.activeElement as HTMLElement | null
  input.value?.focus()
}
/** Forgets the words, since the next person at this PC should not read them. */
function close() {
  open.value = entered.value = false
  typed.value = ''
  moved.value = 0
}
function leave() {
  input.value?.blur()
  close()
  before?.focus()
  before = null
}
function onKey(e: KeyboardEvent) {
  if (e.isComposing || e.keyCode === 229) return
  if (e.key === 'ArrowDown') moved.value++
  else if (e.key === 'ArrowUp') moved.value--
  else if (e.key === 'Enter') entered.value = true
  else if (e.key === 'Escape') leave()
  else return
  e.preventDefault()
}
watch(typed, () => { moved.value = 0 })
watch(() => route.fullPath, () => { before = null })
defineExpose({ focus })
</script>

<template>
  <div class="palette" role="search">
    <input
      ref="input" v-model="typed" role="combobox" autocomplete="off" maxlength="100" aria-keyshortcuts="Control+K"
      :aria-expanded="open && !!active" :aria-controls="open && active ? 'palette-list' : undefined"
      :aria-activedescendant="open ? active : undefined"
      :aria-label="t('find.title')" :placeholder="t(session.onlyAdmin ? 'find.pagesHint' : 'find.hint')"
      @focus="open = true" @input="open = true" @blur="close" @keydown="onKey"
    >
    <small v-if="!open" class="soft" aria-hidden="true">Ctrl+K</small>
    <SearchResults
      v-if="open" v-model:moved="moved" v-model:entered="entered" :typed="typed" :menu="menu" :views="views"
      @active="active = $event" @taken="leave"
    />
  </div>
</template>

<style scoped>
.palette { position: relative; }
input {
  width: 100%; height: 32px; padding: 0 60px 0 12px; border: 1px solid var(--line); border-radius: 6px; background: var(--bg);
  color: inherit; font-size: 14px;
}
input::placeholder { color: var(--soft); opacity: 1; }
input:focus { background: var(--card); }
small { position: absolute; top: 6px; right: 12px; font-size: 13px; pointer-events: none; }
@media (max-width: 1000px) {
  .palette { position: static; }
  input { padding-right: 8px; }
  small { display: none; }
}
</style>
