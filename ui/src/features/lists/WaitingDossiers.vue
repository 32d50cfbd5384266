<script setup lang="ts">
// Scanned mediation dossiers without a table: upload a folder, confirm what the box read, import.
import { computed, nextTick, onBeforeUnmount, reactive, ref, watch } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import DossierForm from './DossierForm.vue'
import DossierPage from './DossierPage.vue'
import { isOpen, nextOpen, proposed, send, sourceOf, type Added, type Dossier, type Values } from './dossiers'
import { t } from './words'

const emit = defineEmits<{ brought: [] }>()
const round = ref(0)
const { data, problem: failed, load } = useResource(() => api.get('/waiting-dossiers'), [round])
const { busy, problem, run } = useTask()
const items = computed(() => data.value?.items ?? [])
const count = (state: Dossier['state']) => items.value.filter((d) => d.state === state).length
const reading = computed(() => count('unread') > 0)
const timer = window.setInterval(() => {
  if ((reading.value || count('importing')) && !document.hidden) round.value++
}, 2000)
onBeforeUnmount(() => clearInterval(timer))
watch(() => count('importing'), (n) => n || emit('brought'))

const sent = ref<number>()
const added = ref<Added>()
const add = (files: File[]) => run(async () => {
  added.value = undefined
  sent.value = 0
  try {
    added.value = await send(files, (percent) => { sent.value = percent })
  } finally {
    sent.value = undefined
    await load()
  }
})

const chosen = ref('')
const current = computed(() => items.value.find((d) => d.id === chosen.value && d.state !== 'importing'))
const following = computed(() => nextOpen(items.value, chosen.value))
watch(items, () => { chosen.value = (current.value ?? items.value.find(isOpen))?.id ?? '' })
const page = ref(1)
watch(chosen, () => { page.value = 1 })
/** What was typed and not confirmed yet, by dossier. It stays while another row is looked at. */
const edits = reactive<Record<string, Partial<Values>>>({})
const lastCommittee = ref('')
const valuesOf = (d: Dossier): Values => ({ ...d.values, committee: d.values.committee || lastCommittee.value, ...edits[d.id] })
const edit = (id: string, change: Partial<Values>) => { edits[id] = { ...edits[id], ...change } }

const root = ref<HTMLElement>()
async function choose(d?: Dossier) {
  chosen.value = d?.id ?? ''
  await nextTick()
  const find = (what: string) => root.value?.querySelector<HTMLElement>(what)
  const next = find('form input') ?? find('.bring') ?? find('input')
  next?.focus()
  find('form')?.scrollIntoView({ block: 'nearest' })
}
function move(by: number) {
  const other = items.value[items.value.findIndex((d) => d.id === chosen.value) + by]
  if (other && other.state !== 'importing') void choose(other)
}
async function confirmed(id: string, values: Values) {
  lastCommittee.value = values.committee
  await load()
  delete edits[id]
  await choose(nextOpen(items.value, id))
}
const discard = (ids: string[]) => run(async () => {
  const next = following.value
  await api.post('/waiting-dossiers/discard', { body: { ids } })
  added.value = undefined
  await load()
  await choose(items.value.find((d) => d.id === next?.id))
})
const bring = () => run(async () => {
  await api.post('/waiting-dossiers/commit')
  added.value = undefined
  await load()
  emit('brought')
})

const shown = (d: Dossier, field: keyof Values) =>
  field === 'type' ? data.value?.types.find((c) => c.code === d.values.type)?.name : d.values[field]
const doubtful = (d: Dossier) => d.troubles.length > 0 || proposed.some((f) => !d.values[f] || sourceOf(d, f)?.doubt)
function standing(d: Dossier) {
  return d.state === 'read' && doubtful(d) ? 'doubtful' : d.state
}
</script>

<template>
  <section ref="root" class="card dossiers" :aria-label="t('dossiers.title')">
    <h2>{{ t('dossiers.title') }}</h2>
    <p class="soft">{{ t('dossiers.hint') }}</p>
    <div class="row">
      <FilePick folder :disabled="busy" :text="t('dossiers.folder')" @pick="add" />
      <FilePick
        multiple accept=".pdf,.tif,.tiff,.jpg,.jpeg,.png,.webp,.bmp,.zip" :disabled="busy" :text="t('dossiers.files')" @pick="add"
      />
      <span v-if="sent !== undefined" class="soft" role="status">{{ t('dossiers.sending', { n: sent }) }}</span>
      <span v-else-if="added" role="status">{{ t('dossiers.added', { n: added.added }) }}</span>
    </div>
    <p v-if="problem || failed" class="error" role="alert">{{ problem || failed }}</p>
    <details v-if="added?.left_out.length" class="note" :open="added.left_out.length <= 10">
      <summary>{{ t('dossiers.leftOut', { n: added.left_out.length }) }}</summary>
      <ul><li v-for="(f, i) in added.left_out" :key="i">{{ f.name }}{{ t('mark.colon') }}{{ f.why }}</li></ul>
    </details>
    <template v-if="data && items.length">
      <p v-if="!data.can_read" class="note">{{ t('dossiers.cannotRead') }}</p>
      <p v-if="!data.committees.length" class="note">{{ t('dossiers.noCommittee') }}</p>
      <p v-if="data.sharing" class="note">{{ data.sharing }}</p>
      <div class="row">
        <b>{{ t('dossiers.counts', { n: items.length, confirmed: count('confirmed') }) }}</b>
        <template v-if="reading">
          <progress :max="items.length" :value="items.length - count('unread')" :aria-label="t('dossiers.progress')" />
          <span class="soft">{{ t('dossiers.reading', { n: count('unread') }) }}</span>
        </template>
        <span v-if="count('importing')" class="soft" role="status">{{ t('dossiers.bringing', { n: count('importing') }) }}</span>
        <button v-if="count('confirmed')" type="button" class="btn main bring" :aria-disabled="busy" @click="bring">
          {{ t('dossiers.bring', { n: count('confirmed') }) }}
        </button>
        <ConfirmButton
          v-if="!count('importing')" :disabled="busy" :text="t('dossiers.discardAll')"
          :question="t('dossiers.discardAllAsk', { n: items.length })" :answer="t('dossiers.discard')"
          @confirm="discard(items.map((d) => d.id))"
        />
      </div>
      <div class="beside">
        <ol :aria-label="t('dossiers.list')">
          <li v-for="d in items" :key="d.id" :aria-current="d === current || undefined">
            <DossierForm
              v-if="d === current"
              v-model:page="page"
              :dossier="d"
              :values="valuesOf(d)"
              :choices="data"
              @edit="edit(d.id, $event)"
              @move="move"
              @confirmed="confirmed"
              @discard="discard([d.id])"
            >
              <span class="tag" :class="standing(d)">{{ t(`dossiers.${standing(d)}`) }}</span>
            </DossierForm>
            <button v-else type="button" class="line" :disabled="d.state === 'importing'" @click="choose(d)">
              <span class="tag" :class="standing(d)">{{ t(`dossiers.${standing(d)}`) }}</span>
              <b>{{ d.name }}</b>
              <template v-for="f in proposed" :key="f">
                <span v-if="sourceOf(d, f)?.doubt" class="doubt">{{ shown(d, f) }} ?</span>
                <span v-else-if="d.values[f]">{{ shown(d, f) }}</span>
              </template>
            </button>
          </li>
        </ol>
        <DossierPage v-if="current" v-model="page" :dossier="current" :following="following" />
      </div>
    </template>
  </section>
</template>

<style scoped>
.dossiers { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.beside { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: var(--gap); align-items: start; }
ol { max-height: 78vh; margin: 0; padding: 3px; overflow-y: auto; list-style: none; }
ol > li { border-bottom: 1px solid var(--line); }
.line {
  display: flex; flex-wrap: wrap; gap: 2px 10px; align-items: baseline; width: 100%; padding: 6px 8px; border: 0;
  background: none; color: inherit; font: inherit; font-size: 14px; text-align: left; overflow-wrap: anywhere; cursor: pointer;
}
.line:hover { background: var(--inset); }
.doubt, .tag.doubtful { background: var(--amber-pale); color: var(--amber); }
.tag.confirmed { background: var(--green-pale); color: var(--green); }
@media (max-width: 800px) { .beside { grid-template-columns: minmax(0, 1fr); } }
</style>
