<script setup lang="ts">
// Everything that another system exported: tried together, held against its
// figures, and only then written, list by list.
import { computed, onBeforeUnmount, ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ImportTotals from '../../forms/imports/ImportTotals.vue'
import ImportTrial from '../../forms/imports/ImportTrial.vue'
import { asFile, useTrial } from '../../forms/imports/trial'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import DataTable from '../../kit/DataTable.vue'
import type { Column } from '../../kit/table'
import { api, sentence } from '../../shared/api'
import { useResource } from '../../shared/resource'
import type { Import, MoveIn } from '../../shared/types'
import FirstPasswords from './FirstPasswords.vue'
import { t, type Key } from './words'

type List = MoveIn['lists'][number]
defineProps<{ bare?: boolean }>() // The page itself says what to upload.
const emit = defineEmits<{ brought: [] }>()
const { data: move } = useResource(() => api.get('/movein'))
const check = async () => { move.value = await api.post('/movein/check') }
const trial = useTrial(check) // The lists behind one may build on it.
const { job, open, busy, problem, run, say } = trial
const lists = computed(() => move.value?.lists ?? [])
const ready = computed(() => lists.value.filter((l) => l.mine && l.state === 'checked'))
const asking = computed(() => ready.value.find((l) => l.questions > 0 && !l.errors && l.kind !== 'tickets'))
const officeLists = ['villages', 'stations', 'committees', 'people', 'rosters']
const hasMatters = computed(() => lists.value.some((l) => !officeLists.includes(l.kind)))
const editable = (l: List) => l.legible && (l.state === 'mapping' || l.state === 'checked')

// Each file goes by itself, so that a wrong one keeps no other out.
const add = (files: File[]) => run(async () => {
  const refused: string[] = []
  for (const f of files) {
    try {
      move.value = await api.post('/movein', asFile(f))
    } catch (e) {
      refused.push(`${f.name}${t('mark.colon')}${sentence(e)}`)
    }
  }
  await check()
  if (refused.length) throw new Error(refused.join(t('mark.also')))
})
const choose = (l: List, kind: string) => run(async () => {
  move.value = await api.put('/movein/{id}', { path: { id: l.id }, body: { kind } })
  job.value = null
  await check()
})
const forget = () => run(async () => {
  await api.del('/movein')
  job.value = null
  move.value = await api.get('/movein')
})

// The list that is looked into; of what was brought the totals stay.
const seen = ref('')
const shown = computed(() => lists.value.find((l) => l.id === seen.value))
const look = (l: List) => run(async () => {
  job.value = editable(l) ? await api.get('/imports/{id}', { path: { id: l.id } }) : null
  seen.value = l.id
})

const pause = 500
let leaving = false
onBeforeUnmount(() => { leaving = true })
const passwords = ref<NonNullable<Import['first_passwords']>>([])
const bring = () => run(async () => {
  const people = ready.value.filter((l) => l.kind === 'people')
  move.value = await api.post('/movein/commit')
  while (move.value.running && !leaving) {
    await new Promise((r) => setTimeout(r, pause))
    move.value = await api.get('/movein')
  }
  for (const l of people) { // shown once
    const brought = await api.get('/imports/{id}', { path: { id: l.id } })
    passwords.value.push(...(brought.first_passwords ?? []))
  }
  job.value = null
  emit('brought')
})
const out = (l: List) => l.totals?.out.reduce((n, o) => n + o.count, 0) || ''
const everyColumn = computed<Column<List>[]>(() => [
  { id: 'order', title: '#', text: (l) => lists.value.indexOf(l) + 1 },
  { id: 'file', title: t('import.fileName') },
  { id: 'list', title: t('move.list'), width: '170px' },
  { id: 'count', title: t('import.count'), numeric: true },
  { id: 'open', title: t('move.open'), numeric: true },
  { id: 'ended', title: t('move.ended'), numeric: true, text: (l) => l.totals?.ended || '' },
  { id: 'days', title: t('move.days'), text: (l) => (l.totals?.first ? `${l.totals.first} – ${l.totals.last}` : '') },
  { id: 'out', title: t('move.out'), numeric: true, text: out },
  { id: 'state', title: t('list.state') },
  { id: 'do', title: t('admin.do'), actions: true },
])
const columns = computed(() => everyColumn.value.filter((c) => hasMatters.value || !['open', 'ended'].includes(c.id)))
const kinds = computed(() => [
  { value: '', text: t('import.leave') },
  ...(move.value?.kinds ?? []).map((k) => ({ value: k.id, text: k.title })),
])
</script>

<template>
  <section class="card move" :aria-label="t('move.title')">
    <template v-if="!bare">
      <h2>{{ t('move.title') }}</h2>
      <p class="soft">{{ t('move.hint') }}</p>
    </template>
    <div class="row">
      <FilePick multiple :primary="bare && !lists.length" :disabled="busy" :text="t('move.add')" @pick="add" />
      <button v-if="lists.length" type="button" class="btn" :disabled="busy" @click="forget">{{ t('move.forget') }}</button>
      <span v-if="busy" class="soft" role="status">{{ t('import.working') }}</span>
    </div>
    <p v-if="problem || move?.problem" class="error" role="alert">{{ problem || move?.problem }}</p>
    <p v-for="f in move?.strange" :key="f.file" class="note">{{ f.file }}{{ t('mark.colon') }}{{ f.why }}</p>
    <template v-if="lists.length">
      <DataTable :label="t('move.list')" :columns="columns" :rows="lists" :row-key="(l) => l.id">
        <template #file="{ row }">
          <span class="wrap">{{ row.file }} {{ row.sheet }}</span>
          <p v-if="row.second" class="soft small">{{ t(row.kind === 'people' ? 'move.itsContacts' : 'move.itsStations') }}</p>
        </template>
        <template #list="{ row }">
          <ChoiceSelect
            v-if="editable(row)" :model-value="row.kind" class="kind" complete required :choices="kinds" :placeholder="t('import.leave')"
            :disabled="busy" :label="`${row.file} ${t('move.list')}`" @update:model-value="choose(row, $event as string)"
          />
          <span v-else>{{ row.title }}</span>
          <button v-if="editable(row) && !row.sure" type="button" class="btn link small" :disabled="busy" @click="choose(row, row.kind)">
            {{ t('move.sure', { list: row.title }) }}
          </button>
        </template>
        <template #count="{ row }"><b>{{ row.totals?.rows ?? row.rows }}</b></template>
        <template #open="{ row }">
          <template v-if="row.totals && row.totals.open + row.totals.ended">
            <span v-if="row.totals.overdue" class="late red">{{ t('move.overdue', { n: row.totals.overdue }) }}</span>
            <span>{{ row.totals.open }}</span>
          </template>
        </template>
        <template #state="{ row }">
          <span :class="{ green: row.state === 'checked' || row.state === 'done', red: row.state === 'mapping' }">
            {{ t(`import.${row.state}` as Key) }}
          </span>
          <span v-if="!row.mine && editable(row)" class="soft"> · {{ t('move.by', { who: row.by?.join(t('mark.and')) ?? '' }) }}</span>
        </template>
        <template #do="{ row }">
          <button v-if="editable(row) || row.totals" type="button" class="btn small" :disabled="busy" @click="look(row)">
            {{ t('move.look') }}
          </button>
        </template>
      </DataTable>
      <p v-if="asking" class="note">{{ t('move.answer', { file: asking.file }) }}</p>
      <p v-else-if="ready.length" class="row">
        <button v-if="!hasMatters" type="button" class="btn main" :disabled="busy" @click="bring">
          {{ t('move.bring', { n: ready.length }) }}
        </button>
        <ConfirmButton
          v-else class="main" :disabled="busy" :text="t('move.bring', { n: ready.length })" :question="t('move.ask')"
          :answer="t('move.bring', { n: ready.length })" @confirm="bring"
        />
        <span v-if="hasMatters" class="soft">{{ t('move.compare') }}</span>
      </p>
    </template>
    <FirstPasswords v-if="passwords.length" :people="passwords" />
    <section v-if="shown" class="look">
      <h3>{{ shown.file }} {{ shown.sheet }} · {{ shown.title }}</h3>
      <template v-if="open">
        <ImportTrial :trial="trial" />
        <label v-if="job?.counts?.wrong">
          <input type="checkbox" :checked="job.skip_wrong" :disabled="busy" @change="say({ skip_wrong: !job.skip_wrong })">
          {{ t('move.skipWrong', { n: job.counts.wrong }) }}
        </label>
      </template>
      <template v-else>
        <p v-if="shown.problem" class="error">{{ shown.problem }}</p>
        <ImportTotals v-if="shown.totals" :totals="shown.totals" />
        <p v-for="note in shown.notes" :key="note" class="note">{{ note }}</p>
      </template>
    </section>
  </section>
</template>

<style scoped>
.move, .look { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.kind { min-width: 150px; }
.late { margin-right: 8px; }
</style>
