<script setup lang="ts">
// The open row of the waiting dossiers. Enter confirms it, the arrow keys go to other rows, and Page Up and Page Down turn its pages.
import { nextTick, ref } from 'vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api, fieldErrors, sentence } from '../../shared/api'
import { proposed, sourceOf, type Dossier, type Dossiers, type Values } from './dossiers'
import { t, type Key } from './words'

const props = defineProps<{ dossier: Dossier; values: Values; choices: Dossiers }>()
const emit = defineEmits<{ edit: [Partial<Values>]; move: [by: number]; confirmed: [id: string, values: Values]; discard: [] }>()
const page = defineModel<number>('page', { required: true })
const fields = [...proposed, 'committee'] as const
type Field = (typeof fields)[number]
const options = (f: Field) => (f === 'type' ? props.choices.types : f === 'committee' ? props.choices.committees : undefined)
const form = ref<HTMLFormElement>()
const wrong = ref<Record<string, string>>({})
const problem = ref('')
let sending = false

async function confirm() {
  if (sending) return
  sending = true
  const { dossier: { id }, values } = props
  try {
    await api.put('/waiting-dossiers/{id}', { path: { id }, body: values })
    wrong.value = {}
    problem.value = ''
    emit('confirmed', id, values)
  } catch (e) {
    wrong.value = fieldErrors(e)
    problem.value = fields.some((f) => wrong.value[f]) ? '' : sentence(e)
    await nextTick()
    form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
  } finally {
    sending = false
  }
}

function key(e: KeyboardEvent) {
  if (e.isComposing || !(e.target instanceof HTMLInputElement || e.target instanceof HTMLSelectElement)) return
  const rows = e.target instanceof HTMLInputElement ? { ArrowUp: -1, ArrowDown: 1 }[e.key] : 0
  const pages = { PageUp: -1, PageDown: 1 }[e.key]
  if (!rows && !pages && e.key !== 'Enter') return
  e.preventDefault()
  if (rows) emit('move', rows)
  else if (pages) page.value = Math.min(Math.max(page.value + pages, 1), props.dossier.pages)
  else if (!e.repeat) void confirm() // A key that is held down must not confirm the rows that follow.
}

/** Returns what a person should know about a proposal that they have not changed. */
function remark(f: Field) {
  const d = props.dossier
  if (d.state !== 'read' && !sourceOf(d, f) || props.values[f] !== d.values[f]) return ''
  const doubt = sourceOf(d, f)?.doubt
  if (doubt) return t(`dossiers.doubt.${doubt}` as Key)
  return d.values[f] ? '' : t(f === 'number' ? 'dossiers.noNumber' : 'dossiers.notFound')
}
const showSource = (f: Field) => { page.value = sourceOf(props.dossier, f)?.page || page.value }
function edit(f: Field, e: Event) {
  delete wrong.value[f]
  emit('edit', { [f]: (e.target as HTMLInputElement).value })
}
</script>

<template>
  <form ref="form" :aria-label="dossier.name" @submit.prevent="confirm" @keydown="key">
    <p class="row">
      <slot />
      <b>{{ dossier.name }}</b>
      <span v-if="dossier.files > 1" class="soft">{{ t('dossiers.fileCount', { n: dossier.files }) }}</span>
    </p>
    <p v-for="trouble in dossier.troubles" :key="trouble" class="note">{{ trouble }}</p>
    <div v-for="f in fields" :key="f" class="entry" :class="{ doubt: remark(f) }">
      <label :for="`dossier-${f}`">{{ t(`dossiers.field.${f}`) }}</label>
      <select
        v-if="options(f)" :id="`dossier-${f}`" :value="values[f]" :aria-invalid="!!wrong[f]" :aria-describedby="`dossier-${f}-remark`"
        @change="edit(f, $event)" @focus="showSource(f)"
      >
        <option v-for="c in options(f)" :key="c.code" :value="c.code">{{ c.name }}</option>
      </select>
      <input
        v-else :id="`dossier-${f}`" :value="values[f]" autocomplete="off" :aria-invalid="!!wrong[f]"
        :aria-describedby="`dossier-${f}-remark`" @input="edit(f, $event)" @focus="showSource(f)"
      >
      <small :id="`dossier-${f}-remark`" :class="{ error: wrong[f] }">{{ wrong[f] || remark(f) }}</small>
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p class="row">
      <button type="submit" class="btn main">{{ t('dossiers.confirm') }}</button>
      <ConfirmButton
        class="danger" :text="t('dossiers.discard')" :question="t('dossiers.discardAsk')" :answer="t('dossiers.discard')"
        @confirm="emit('discard')"
      />
      <small class="soft">{{ t('dossiers.keys') }}</small>
    </p>
  </form>
</template>

<style scoped>
form { display: grid; gap: 8px; padding: 10px; border-left: 3px solid var(--brand); background: var(--inset); overflow-wrap: anywhere; }
.entry { display: grid; grid-template-columns: 7em minmax(0, 1fr); gap: 0 8px; align-items: center; }
.entry small { grid-column: 2; }
input, select {
  min-height: 32px; padding: 2px 8px; border: 1px solid var(--edge); border-radius: 5px; background: var(--card); color: inherit;
  font: inherit;
}
.doubt input, .doubt select { border-color: var(--amber); background: var(--amber-pale); }
.doubt small:not(.error) { color: var(--amber); }
</style>
