<script setup lang="ts">
// The time limits that rest on no law, one kind at a time.
import { computed, reactive, ref } from 'vue'
import { onBeforeRouteLeave, RouterLink } from 'vue-router'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import TabBar from '../../kit/TabBar.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const units = ['m', 'h', 'wh', 'wd', 'd', 'mo'] as const
type Unit = (typeof units)[number]
interface Limit { amount: number | ''; unit: Unit }

const { data: settings, problem, trace, load } = useResource(() => api.get('/deadlines'))
const { busy, problem: refused, run } = useTask()
const picked = ref('event')
const saved = ref('')
/** What was typed and not saved, by kind and row. */
const typed = reactive<Record<string, Record<string, Limit>>>({})

const kind = computed(() => settings.value?.kinds.find((k) => k.id === picked.value))
const tabs = computed(() => settings.value?.kinds.map((k) => ({ id: k.id, text: k.title })) ?? [])
const parse = (limit: string): Limit => ({ amount: parseInt(limit, 10), unit: limit.replace(/^\d+/, '') as Unit })
const words = ({ amount, unit }: Limit) => `${amount} ${t(`deadlines.${unit}`)}`
const rows = computed(() => kind.value?.rows.map((row, _, all) => {
  const when = row.when ?? (all.some((other) => other.title === row.title && other.when) ? t('deadlines.ordinary') : '')
  return { ...row, name: [row.title, when].filter(Boolean).join(' · '), shown: typed[picked.value]?.[row.key] ?? parse(row.limit) }
}) ?? [])

function set(key: string, limit: Limit) {
  typed[picked.value] = { ...typed[picked.value], [key]: limit }
  saved.value = ''
}
const valueOf = (e: Event) => (e.target as HTMLInputElement).value
const save = () => run(async () => {
  const { id, version } = kind.value!
  const limits = Object.fromEntries(Object.entries(typed[id]).map(([key, { amount, unit }]) => [key, `${amount}${unit}`]))
  settings.value = await api.post('/deadlines', { body: { kind: id, version, limits } })
  delete typed[id]
  saved.value = id
})
onBeforeRouteLeave(() => !Object.keys(typed).length || window.confirm(t('deadlines.leave')))
</script>

<template>
  <PageHead :hint="settings?.set_by ? t('deadlines.setBy', { name: settings.set_by }) : t('deadlines.hint')" />
  <div v-if="!settings" class="card"><LoadState :problem="problem" :trace="trace" :rows="10" @retry="load" /></div>
  <form v-else class="card deadlines" @submit.prevent="save">
    <TabBar v-model="picked" :tabs="tabs" :label="t('form.kind')" />
    <fieldset :disabled="busy || !!settings.set_by">
      <div v-for="row in rows" :key="picked + row.key" class="limit">
        <label :for="`limit-${row.key}`">{{ row.name }}</label>
        <input
          :id="`limit-${row.key}`" type="number" min="1" max="999" required :value="row.shown.amount"
          @input="set(row.key, { ...row.shown, amount: valueOf($event) === '' ? '' : Number(valueOf($event)) })"
        >
        <select
          :aria-label="t('deadlines.unit', { name: row.name })" :value="row.shown.unit"
          @change="set(row.key, { ...row.shown, unit: valueOf($event) as Unit })"
        >
          <option v-for="unit in units" :key="unit" :value="unit">{{ t(`deadlines.${unit}`) }}</option>
        </select>
        <span class="soft small">
          <template v-if="words(row.shown) !== words(parse(row.shipped))">
            {{ t('deadlines.shipped', { limit: words(parse(row.shipped)) }) }}
          </template>
        </span>
      </div>
    </fieldset>
    <footer v-if="!settings.set_by" class="row">
      <button type="submit" class="btn main" :disabled="busy || !typed[picked]">{{ t('deadlines.save') }}</button>
      <span v-if="saved === picked" class="green" role="status">✓ {{ t('deadlines.saved') }}</span>
      <span v-if="refused" class="error" role="alert">{{ refused }}</span>
    </footer>
  </form>
  <p class="expert small"><RouterLink to="/admin/kinds">{{ t('deadlines.expert') }}</RouterLink></p>
</template>

<style scoped>
fieldset { display: grid; gap: 8px; min-width: 0; margin: 14px 0; padding: 0; border: 0; }
.limit { display: flex; flex-wrap: wrap; gap: 4px 10px; align-items: center; }
label { flex: 0 1 18em; }
input, select {
  padding: 5px 8px; border: 1px solid var(--edge); border-radius: 5px; background: var(--card); color: inherit; font: inherit;
}
input { width: 5.5em; }
footer { position: sticky; bottom: 0; padding: 10px 0; border-top: 1px solid var(--line); background: var(--card); }
.expert { margin-top: 12px; }
</style>
