<script setup lang="ts">
// What the search box finds: steps of the matter in front, pages and tasks, contacts, and matters. Enter takes the first line,
// which is the search of all matters unless the words name a step or a page. What the box answers later comes below it.
import { computed, nextTick, onBeforeUnmount, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { api, sentence } from '../../shared/api'
import { findContacts, useContacts } from '../../shared/contacts'
import { openWithWords } from '../../shared/handed'
import { here } from '../../shared/here'
import { otherLang } from '../../shared/i18n'
import { creatable } from '../../shared/intake/kinds'
import { Delay } from '../../shared/pending'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Row } from '../../shared/types'
import { nextTheme } from '../theme'
import { destinations, fitting, isNamed, type Command } from './commands'
import type { Entry, Place } from './nav'
import { t } from './words'

const props = defineProps<{ typed: string; menu: Place[]; views: Entry[] }>()
const emit = defineEmits<{ taken: []; active: [id: string | undefined] }>()
const moved = defineModel<number>('moved', { required: true })
const entered = defineModel<boolean>('entered', { required: true })
const router = useRouter()
const session = useSession()
const reference = useReference()
const workbench = useWorkbench()
const contacts = useContacts()
const list = ref<HTMLElement>()
const found = shallowRef<Row[]>([])
const instead = ref<string>()
const problem = ref('')
const mostOfEach = 6
const lookPause = 200
const words = computed(() => props.typed.trim())
const openWith = (path: string, q: string) => () => openWithWords(router, path, q)

const steps = computed<Command[]>(() => (here.value?.actions ?? []).filter((action) => action.allowed)
  .map((action) => ({ text: action.title, hint: here.value?.title, initials: action.initials, run: () => here.value?.take(action) })))
const pages = computed<Command[]>(() => [
  ...destinations(props.menu, props.views).map((entry) => ({ ...entry, run: () => router.push(entry.to) })),
  ...(session.onlyAdmin ? [] : creatable()).map((kind) => {
    const spelt = reference.choices({ key: '', type: 'code', table: 'kind', title: kind.title }).find((c) => c.value === kind.id)
    const text = t('palette.new', { what: spelt?.text ?? kind.id })
    return { ...spelt, text, hint: t('frame.new'), also: t('frame.new'), run: () => router.push(`/new/${kind.id}`) }
  }),
  { text: t('theme.next'), initials: 'qhys', run: nextTheme },
  { text: t('palette.lang'), initials: 'yy', run: otherLang },
])
const numbers = computed<Command[]>(() => (words.value ? findContacts(contacts.lines.value, words.value) : []).map((line) => ({
  text: [line.name, line.office].filter(Boolean).join(' · '), hint: line.phone, run: openWith('/contacts', line.name),
})))
const matters = computed<Command[]>(() => found.value.map((row) => ({
  text: row.title || row.heading, run: () => router.push(`/r/${row.id}`),
  hint: (row.number ? [row.number, row.state_title] : [row.kind_title, row.custodian_name]).filter(Boolean).join(' · '),
})))

const groups = computed<{ title: string; items: Command[] }[]>(() => {
  const commands = [
    { title: t('palette.steps'), items: fitting(steps.value, words.value) },
    { title: t('find.pages'), items: fitting(pages.value, words.value) },
  ]
  const named = commands.filter((group) => group.items.some((command) => isNamed(command, words.value)))
  const search = { text: t('find.all', { words: words.value }), run: openWith('/records', words.value) }
  const corrected = instead.value ? [{ text: t('find.instead', { words: instead.value }), run: openWith('/records', instead.value) }] : []
  return [
    ...named,
    { title: t('find.title'), items: words.value && !session.onlyAdmin ? [search, ...corrected] : [] },
    ...commands.filter((group) => !named.includes(group)),
    { title: t('place.directory'), items: numbers.value },
    { title: t('place.matters'), items: matters.value },
  ].map((group) => ({ ...group, items: group.items.slice(0, mostOfEach) })).filter((group) => group.items.length)
})
const flat = computed(() => groups.value.flatMap((group) => group.items))
const at = computed(() => ((moved.value % flat.value.length) + flat.value.length) % flat.value.length)

/** Asks the box. After a live change it only renews or drops the hits that are shown, so that no new line slips under the cursor. */
async function look(q: string, again = false) {
  try {
    const hits = await api.post('/search', { body: { q, limit: mostOfEach } })
    if (q !== words.value) return
    const rows = hits.items.map((hit) => hit.row)
    found.value = again ? found.value.flatMap((shown) => rows.find((row) => row.id === shown.id) ?? []) : rows
    instead.value = hits.instead
    problem.value = hits.partial ? t('find.partial') : ''
  } catch (e) {
    if (q === words.value) problem.value = sentence(e)
  }
}
const looking = new Delay('search')
watch(words, (q) => {
  looking.cancel()
  found.value = []
  instead.value = undefined
  problem.value = ''
  if (!session.onlyAdmin && q.length > 1) looking.start(lookPause, () => look(q))
}, { immediate: true })
watch(() => workbench.tick, () => { if (found.value.length) looking.start(lookPause, () => look(words.value, true)) })
onBeforeUnmount(() => looking.cancel())
if (!session.onlyAdmin) void contacts.load()

function take(command: Command | undefined) {
  entered.value = false
  if (!command) return
  emit('taken')
  void command.run()
}
watch(entered, (is) => is && take(flat.value[at.value]), { immediate: true, flush: 'post' })
watch(at, async (index) => {
  emit('active', flat.value.length ? `palette-${index}` : undefined)
  await nextTick()
  list.value?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' })
}, { immediate: true })
</script>

<template>
  <div class="results" @mousedown.prevent>
    <div v-if="flat.length" id="palette-list" ref="list" role="listbox" tabindex="-1" :aria-label="t('find.title')">
      <div v-for="group in groups" :key="group.title" role="group" :aria-label="group.title">
        <p class="soft small" aria-hidden="true">{{ group.title }}</p>
        <div
          v-for="(command, i) in group.items" :id="`palette-${flat.indexOf(command)}`" :key="i" role="option" class="item"
          :aria-selected="flat.indexOf(command) === at" @mousemove="moved = flat.indexOf(command)" @click="take(command)"
        >
          <span class="grow">{{ command.text }}</span> <span v-if="command.hint" class="soft num">{{ command.hint }}</span>
        </div>
      </div>
    </div>
    <p v-else class="soft" role="status">{{ t('picker.none') }}</p>
    <p v-if="problem || contacts.problem.value" class="red small" role="alert">{{ problem || contacts.problem.value }}</p>
  </div>
</template>

<style scoped>
.results {
  position: absolute; top: calc(100% + 4px); left: 0; z-index: 30; width: 560px; max-width: 100vw; padding: 0 6px 6px;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--card); box-shadow: 0 8px 24px rgba(8, 30, 60, .25);
  font-size: 14px;
}
[role=listbox] { max-height: 72vh; overflow-y: auto; }
p { padding: 8px 10px 2px; }
.item { display: flex; gap: 0 12px; padding: 6px 10px; border-radius: 5px; overflow-wrap: anywhere; cursor: pointer; }
.item .soft { max-width: 50%; text-align: right; }
.item[aria-selected=true] { background: var(--brand); color: var(--on-brand); }
.item[aria-selected=true] .soft { color: inherit; }
</style>
