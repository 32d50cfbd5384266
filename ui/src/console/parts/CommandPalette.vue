<script setup lang="ts">
// Everything by a few letters: steps of the matter in front, pages, new
// matters, and any record by its words. Enter takes the first.
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { api } from '../../shared/api'
import { otherLang, t } from '../../shared/i18n'
import { creatable } from '../../shared/intake'
import { matches, useReference, type Choice } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { Row } from '../../shared/types'
import { here } from '../../shared/here'
import { entries, personal } from '../nav'
import { nextTheme } from '../theme'

interface Command extends Choice {
  run: () => unknown
}
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const session = useSession()
const reference = useReference()
const typed = ref('')
const at = ref(0)
const found = ref<Row[]>([])
const box = ref<HTMLElement>()
const mostOf = 6 // of each group
const lookPause = 200

const steps = computed<Command[]>(() => (here.value?.actions ?? []).filter((a) => a.allowed)
  .map((a) => ({ value: `step:${a.step}`, text: a.title, hint: here.value?.title, initials: a.initials, run: () => here.value?.take(a) })))
const begin = computed<Command[]>(() => (session.isAdmin ? [] : creatable()).map((k) => {
  const spelt = reference.choices({ key: '', type: 'code', table: 'kind', title: k.title }).find((c) => c.value === k.id)
  return { ...spelt, value: `new:${k.id}`, text: t('palette.new', { what: spelt?.text ?? k.id }), run: () => router.push(`/new/${k.id}`) }
}))
const pages = computed<Command[]>(() => [...entries(session).flatMap((g) => g.items), ...personal(session)]
  .map((e) => ({ value: e.to, text: e.text, initials: e.initials, run: () => router.push(e.to) })))
const settings = computed<Command[]>(() => [
  { value: 'theme', text: t('theme.next'), initials: 'qhys', run: nextTheme },
  { value: 'lang', text: t('palette.lang'), initials: 'yy', run: otherLang },
])
const records = computed<Command[]>(() =>
  found.value.map((r) => ({
    value: r.id,
    text: r.title || r.heading,
    hint: [r.number, r.state_title].filter(Boolean).join(' · '),
    run: () => router.push(`/r/${r.id}`),
  })),
)

const groups = computed(() => {
  const begins = (c: Command) => Number(c.initials?.startsWith(typed.value.trim().toLowerCase()) || c.text.startsWith(typed.value.trim()))
  const fit = (list: Command[]) => list.filter((c) => matches(c, typed.value)).sort((a, b) => begins(b) - begins(a)).slice(0, mostOf)
  const all = [
    { title: t('palette.steps'), items: fit(steps.value) },
    { title: t('palette.pages'), items: [...fit(pages.value), ...fit(begin.value)] },
    { title: t('palette.records'), items: records.value },
    { title: t('palette.settings'), items: fit(settings.value) },
  ]
  return all.filter((g) => g.items.length)
})
const flat = computed(() => groups.value.flatMap((g) => g.items))

let looking = 0
watch(typed, (text) => {
  at.value = 0
  clearTimeout(looking)
  if (session.isAdmin || text.trim().length < 2) {
    found.value = []
    return
  }
  looking = window.setTimeout(async () => {
    const hits = await api.post('/search', { body: { q: text.trim(), limit: mostOf } }).catch(() => null) // the commands are still there
    if (text === typed.value) found.value = hits?.items.map((h) => h.row) ?? []
  }, lookPause)
})
// The dialog takes the focus itself first.
const focus = () => setTimeout(() => box.value?.querySelector('input')?.focus())

function take(c: Command | undefined) {
  if (!c) return
  emit('close')
  void c.run()
}
function key(e: KeyboardEvent) {
  if (e.isComposing || e.keyCode === 229) return
  const step = { ArrowDown: 1, ArrowUp: -1 }[e.key]
  if (step) {
    at.value = (at.value + step + flat.value.length) % Math.max(1, flat.value.length)
    void nextTick(() => box.value?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' }))
  } else if (e.key === 'Enter') take(flat.value[at.value])
  else return
  e.preventDefault()
}
</script>

<template>
  <el-dialog
    :model-value="true"
    class="palette"
    width="620px"
    top="12vh"
    :show-close="false"
    :title="t('palette.title')"
    @open-auto-focus="focus"
    @close="emit('close')"
  >
    <div ref="box">
      <input
        v-model="typed"
        class="what"
        role="combobox"
        aria-expanded="true"
        aria-controls="palette-list"
        :aria-activedescendant="flat.length ? `palette-${at}` : undefined"
        :aria-label="t('palette.title')" :placeholder="t('palette.hint')" autocomplete="off" maxlength="100" @keydown="key"
      >
      <div id="palette-list" role="listbox" :aria-label="t('palette.title')" class="list">
        <div v-for="g in groups" :key="g.title" role="group" :aria-label="g.title">
          <p class="soft small" aria-hidden="true">{{ g.title }}</p>
          <div
            v-for="c in g.items"
            :id="`palette-${flat.indexOf(c)}`"
            :key="c.value"
            role="option"
            class="row item"
            :aria-selected="flat.indexOf(c) === at"
            @mousemove="at = flat.indexOf(c)"
            @click="take(c)"
          >
            <span>{{ c.text }}</span> <small v-if="c.hint" class="soft grow cut">{{ c.hint }}</small>
          </div>
        </div>
      </div>
      <p v-if="!flat.length" class="soft none" role="status">{{ t('picker.none') }}</p>
    </div>
  </el-dialog>
</template>

<style scoped>
.what {
  width: 100%; padding: 10px 12px; border: 1px solid var(--edge); border-radius: 6px; background: var(--card);
  color: inherit; font: inherit; font-size: 17px;
}
.list { max-height: 52vh; margin-top: 10px; overflow-y: auto; }
.list p { padding: 8px 12px 2px; }
.item { padding: 7px 12px; border-radius: 5px; flex-wrap: nowrap; cursor: pointer; }
.item[aria-selected=true] { background: var(--brand); color: var(--on-brand); }
.item[aria-selected=true] .soft { color: inherit; }
.cut { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; text-align: right; }
.none { padding: 16px 12px; }
</style>
