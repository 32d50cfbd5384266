<script setup lang="ts">
// Words, or an entry of a register: what fits the matter is offered at once,
// typing finds the rest. Enter takes the marked one; words that name no entry
// stay words, also while the box is out of reach.
import { computed, ref } from 'vue'
import { entryID, filled, findEntries, type Entry } from './entries'
import { inSight, type FieldProps } from './field'
import { t } from './i18n'
import { Delay } from './pending'

const props = defineProps<FieldProps & { id: string; hint?: string }>()
const emit = defineEmits<{ change: [path: string, value: unknown] }>()

const pause = 120 // ms after a letter, until the box is asked
const open = ref(false)
const at = ref(-1) // nothing is taken that nobody marked or typed
const found = ref<Entry[]>([])
const text = computed(() => String(props.values[props.path] ?? props.standing?.[props.path]?.v ?? ''))
const chosen = computed(() => {
  const typed = props.values[props.path] !== undefined
  return !!(typed ? props.values[entryID(props.path)] : props.standing?.[entryID(props.path)])
})

let asked = 0
let answered = 0
let hurried = false // Enter came before the answer, and takes its first
const waits = new Delay('entries')
async function look(typed: string) {
  const mine = asked
  const items = await findEntries(props.field, typed, props.values, props.standing).catch(() => [])
  if (mine !== asked) return
  answered = mine
  found.value = items
  at.value = typed && items.length ? 0 : -1
  if (hurried && items.length) take(items[0])
  hurried = false
}
function write(e: Event) {
  const typed = (e.target as HTMLInputElement).value
  emit('change', props.path, typed)
  emit('change', entryID(props.path), '')
  open.value = true
  asked++
  hurried = false
  waits.start(pause, () => look(typed))
}
function take(entry: Entry) {
  emit('change', props.path, entry.title)
  emit('change', entryID(props.path), entry.id)
  for (const [path, value] of filled(props.field, props.path, entry, props.values)) emit('change', path, value)
  open.value = false
}
function enter() {
  open.value = true
  asked++
  void look(chosen.value ? '' : text.value)
}
function key(e: KeyboardEvent) {
  if (e.isComposing || e.keyCode === 229) return // the input method is speaking
  if (e.key === 'ArrowDown' || e.key === 'ArrowUp') {
    e.preventDefault()
    open.value = true
    at.value = Math.max(-1, Math.min(found.value.length - 1, at.value + (e.key === 'ArrowDown' ? 1 : -1)))
  } else if (e.key === 'Enter' && !e.ctrlKey && open.value && (text.value || at.value >= 0)) {
    e.preventDefault()
    if (asked !== answered) hurried = true
    else if (found.value[at.value]) take(found.value[at.value])
  } else if (e.key === 'Escape' && open.value) {
    e.stopPropagation()
    open.value = false
  }
}
</script>

<template>
  <div class="entry">
    <input
      :id="id" :value="text" class="input" role="combobox" autocomplete="off" :aria-expanded="open" :aria-controls="`${id}-list`"
      :required="required" :placeholder="hint ?? t('entry.hint')" @input="write" @focus="enter" @keydown="key" @blur="open = false"
    >
    <span v-if="chosen" class="chosen" :title="t('entry.chosen')" aria-hidden="true">✓</span>
    <ul v-if="open && found.length" :id="`${id}-list`" :ref="inSight" role="listbox">
      <li v-for="(e, i) in found" :key="e.id" role="option" :aria-selected="i === at" @mousedown.prevent="take(e)">
        <b>{{ e.title }}</b> <small v-if="e.reason" class="reason">{{ e.reason }}</small>
        <small v-if="e.hint" class="soft">{{ e.hint }}</small>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.entry { position: relative; width: 100%; }
.entry > input { padding-right: 26px; }
.chosen { position: absolute; top: 0; right: 9px; bottom: 0; display: flex; align-items: center; color: var(--good); pointer-events: none; }
ul {
  position: absolute; left: 0; z-index: 2100; min-width: 100%; max-width: min(460px, 88vw);
  max-height: 19rem; padding: 4px 0; margin: 2px 0 0; overflow: auto;
  list-style: none; border: 1px solid var(--edge); border-radius: 6px; background: var(--card);
  box-shadow: 0 4px 14px rgba(16, 42, 80, .2);
}
li { padding: 7px 12px; line-height: 1.5; cursor: pointer; }
li small.soft { display: block; }
li[aria-selected=true], li:hover { background: var(--brand-pale); }
.reason { margin-left: 8px; color: var(--brand); }
</style>
