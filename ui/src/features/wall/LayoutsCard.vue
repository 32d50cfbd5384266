<script setup lang="ts">
// The layouts of the walls: pages in their order, each with its panels. The
// document can be taken to another box. Rules are the server's.
import { computed, ref, watch } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import NumberInput from '../../kit/NumberInput.vue'
import TabBar from '../../kit/TabBar.vue'
import { api } from '../../shared/api'
import { same, useBasis } from '../../shared/basis'
import { say } from '../../shared/i18n'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { readText } from '../../shared/textfile'
import type { WallLayouts } from '../../shared/types'
import DragList from './DragList.vue'
import WallPreview from './WallPreview.vue'
import { shownPanels } from '../../shared/wallpanels'
import { t, type Key } from './words'

const props = defineProps<{ layouts: WallLayouts }>()
const emit = defineEmits<{ saved: [] }>()
const reference = useReference()
const { busy, problem, run } = useTask()
const fixed = ['overview', 'profile', 'villages', 'week', 'duty', 'county', 'incident', 'cards', 'brief'] as const
const panels = [
  'map', 'figures', 'hours', 'live', 'overdue', 'places', 'week', 'rates', 'trend', 'types', 'states', 'outcomes',
  'flow', 'mediation', 'duty', 'roster', 'forces', 'cards', 'incident', 'scene', 'lines',
  'profile', 'year', 'months', 'results', 'example', 'events', 'disputes', 'brief',
] as const
const counted = ['event', 'mediation', 'petition'] // families whose figures walls show

const copy = (l: WallLayouts): WallLayouts => JSON.parse(JSON.stringify(l), (key, value) => (key === 'panels' ? shownPanels(value) : value))
const edited = ref(copy(props.layouts))
const at = ref(edited.value.layouts[0].id)
const layout = computed(() => edited.value.layouts.find((l) => l.id === at.value)!)
const byId = (l: WallLayouts) => Object.fromEntries(l.layouts.map((one) => [one.id, one]))
const values = computed({ get: () => byId(edited.value), set: (to) => { edited.value.layouts = Object.values(to) } })
const basis = useBasis(values, async (version) => byId(copy(await api.get('/wall/layouts', { version }))), `${props.layouts.version}`)
const changed = computed(() => !same(values.value, basis.base.value))
const discard = () => run(basis.load)
watch(() => props.layouts.version, () => { if (!changed.value) void discard() })
const pages = computed(() => [...fixed.map((id) => ({ id: id as string, title: t(`screen.page.${id}`) })),
  ...(reference.catalogue?.kinds ?? []).filter((k) => counted.includes(k.family)).map((k) => ({ id: k.id, title: say(k.title) }))])

const chosen = ref(layout.value.pages[0])
const page = computed(() => (layout.value.pages.includes(chosen.value) ? chosen.value : layout.value.pages[0]))
const titleOf = (p: { id: string }) => pages.value.find((o) => o.id === p.id)?.title ?? p.id
const nameOf = (panel: string) => t(`screen.panel.${panel}` as Key)
const addable = computed(() => panels.filter((n) => !page.value.panels.includes(n)).map((n) => ({ value: n, text: nameOf(n) })))
function add() {
  chosen.value = { id: 'overview', panels: ['map', 'figures'] }
  layout.value.pages.push(chosen.value)
}
const back = (release?: boolean) => run(async () => {
  await api.post('/wall/layouts/back', { query: { release }, version: ref(`${props.layouts.version}`) })
  await basis.load()
  emit('saved')
})
const save = () => run(async () => {
  await basis.save((version) => api.put('/wall/layouts', { body: { ...edited.value, version: Number(version.value) }, version }))
  emit('saved')
})
const bring = ([file]: File[]) => run(async () => {
  const text = await readText(file)
  let brought: WallLayouts
  try {
    brought = JSON.parse(text)
    if (!brought.layouts) throw new Error()
  } catch {
    throw new Error(t('screen.notJSON'))
  }
  await api.put('/wall/layouts', { body: { format: brought.format, layouts: brought.layouts, version: props.layouts.version } })
  await basis.load()
  emit('saved')
})
const file = computed(() => `data:application/json;charset=utf-8,${encodeURIComponent(JSON.stringify(props.layouts, null, 2))}`)
</script>

<template>
  <section class="card layouts">
    <h2>{{ t('screen.layouts') }}</h2>
    <p class="soft">{{ t('screen.layoutsHint') }}</p>
    <div class="row">
      <TabBar
        v-model="at" :label="t('screen.layouts')"
        :tabs="edited.layouts.map((l) => ({ id: l.id, text: t(`screen.layout.${l.id}` as 'screen.layout.normal') }))"
      />
      <label class="row">
        {{ t('screen.seconds') }}
        <NumberInput v-model="layout.seconds" class="seconds" :min="10" :max="3600" :step="5" :aria-label="t('screen.seconds')" />
      </label>
    </div>
    <div class="row">
      <DragList v-model="layout.pages" :label="t('screen.onePage')" :name="titleOf" :current="page" @choose="chosen = $event" />
      <button type="button" class="btn" :disabled="layout.pages.length > 11" @click="add">＋ {{ t('screen.add') }}</button>
    </div>
    <div class="row">
      <select v-model="page.id" class="input choice" :aria-label="t('screen.onePage')">
        <option v-for="o in pages" :key="o.id" :value="o.id">{{ o.title }}</option>
      </select>
      <DragList v-model="page.panels" :label="t('screen.panels')" :name="nameOf" />
      <ChoiceSelect
        model-value="" class="choice" required :choices="addable" :disabled="page.panels.length > 7" :placeholder="t('screen.addPanel')"
        :label="t('screen.addPanel')" @update:model-value="page.panels.push($event as string)"
      />
    </div>
    <WallPreview :layout="at" :page="page" />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="button" class="btn main" :disabled="!changed || busy" @click="save">{{ t('screen.save') }}</button>
      <button v-if="changed" type="button" class="btn" @click="discard">{{ t('screen.discard') }}</button>
      <button v-else type="button" class="btn" :disabled="!layouts.back || busy" @click="back()">{{ t('screen.back') }}</button>
      <button type="button" class="btn" :disabled="!layouts.version || busy" @click="back(true)">{{ t('screen.release') }}</button>
      <a class="btn" :href="file" download="fengqiao-wall.json">{{ t('screen.take') }}</a>
      <FilePick accept=".json" :disabled="busy" :text="t('screen.bring')" @pick="bring" />
    </p>
  </section>
</template>

<style scoped>
.layouts { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; }
.seconds { width: 100px; }
.choice { width: 150px; }
</style>
