<script setup lang="ts">
// A table from elsewhere: upload, map the columns, try every row, bring
// all or none, take back.
import { computed, onBeforeUnmount, ref } from 'vue'
import { useRoute } from 'vue-router'
import FilePick from '../../forms/FilePick.vue'
import ImportErrors from '../../forms/ImportErrors.vue'
import ImportMapping from '../../forms/ImportMapping.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import MatterTable from '../../list/MatterTable.vue'
import { api, download } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Import, MappingInput } from '../../shared/types'
import FirstPasswords from './FirstPasswords.vue'
import ImportQuestions from './ImportQuestions.vue'
import ImportScans from './ImportScans.vue'
import ImportTotals from './ImportTotals.vue'
import MoveIn from './MoveIn.vue'
import ScanProgress from './ScanProgress.vue'
import WaitingDossiers from './WaitingDossiers.vue'
import { t, type Key } from './words'

const { data, problem: failed, trace, load } = useResource(() => api.get('/imports'))
const kind = ref(String(useRoute().query.kind ?? '')) // a page may send people here for its list
const chosen = computed({ get: () => kind.value || data.value?.kinds[0]?.id || '', set: (k) => { kind.value = k } })
const seesMatters = useSession().has('duty_officer', 'leader', 'justice_officer', 'petition_officer', 'county_officer')
const job = ref<Import | null>(null)
const { busy, problem, run } = useTask()
// How many of the four stages are behind a job.
const stages: Partial<Record<Import['state'], number>> = { mapping: 1, checked: 3, running: 3, done: 4 }
const at = computed(() => (job.value && stages[job.value.state]) ?? 0)

const begin = ([f]: File[]) => run(async () => {
  const query = { kind: chosen.value, name: f.name }
  job.value = null
  job.value = await api.post('/imports', { query, file: { data: f, type: 'application/octet-stream' } })
  await map({}).finally(load)
})
/** map tries every row. Where it cannot, for want of a column, the mapping
 *  that the box holds is shown, to be completed. */
async function map(columns: Record<string, string>, more: Pick<MappingInput, 'answers' | 'skip_hidden'> = {}) {
  const path = { id: job.value!.id }
  try {
    job.value = await api.put('/imports/{id}/mapping', { path, body: { columns, ...more } })
  } catch (e) {
    job.value = await api.get('/imports/{id}', { path })
    throw e
  }
}
const remap = (columns: Record<string, string>) => run(() => map(columns))
const answer = (answers: MappingInput['answers']) => run(() => map({}, { answers }))
const skipHidden = (skip_hidden: boolean) => run(() => map({}, { skip_hidden }))
const template = () => run(() => download(`/imports/template?kind=${encodeURIComponent(chosen.value)}`))
const open = computed(() => job.value?.state === 'mapping' || job.value?.state === 'checked')
const read = async (id: string) => { job.value = await api.get('/imports/{id}', { path: { id } }) }
const goOn = (id: string) => run(() => read(id))
const commit = () => run(async () => {
  job.value = await api.post('/imports/{id}/commit', { path: { id: job.value!.id } })
  await follow()
})
const undo = (id: string) => run(async () => {
  job.value = await api.post('/imports/{id}/undo', { path: { id } })
  await follow()
})

// A long job answers while it runs; its progress is asked for.
const pause = 500
let leaving = false
onBeforeUnmount(() => { leaving = true })
async function follow() {
  while (job.value?.state === 'running' && !leaving) {
    await new Promise((r) => setTimeout(r, pause))
    job.value = await api.get('/imports/{id}', { path: { id: job.value.id } })
  }
  await load()
}
const percent = computed(() => (job.value?.rows ? Math.round((job.value.done / job.value.rows) * 100) : 0))
const columns = computed<Column<Import>[]>(() => [
  { id: 'when', title: t('duty.when'), text: (i) => dateTime(i.created_at) },
  { id: 'kind', title: t('form.kind'), text: (i) => i.title },
  { id: 'file', title: t('import.fileName') },
  { id: 'count', title: t('import.count'), numeric: true, text: (i) => `${i.done} / ${i.rows}` },
  { id: 'state', title: t('list.state'), text: (i) => t(`import.${i.state}` as Key) },
  { id: 'do', title: t('admin.do'), actions: true },
])
</script>

<template>
  <PageHead :title="t('import.title')" :hint="t('import.hint')" />
  <div v-if="!data" class="card"><LoadState :problem="failed" :trace="trace" @retry="load" /></div>
  <div v-else class="imports">
    <section class="card" data-form>
      <el-steps :active="at" finish-status="success" simple>
        <el-step :title="t('import.step1')" />
        <el-step :title="t('import.step2')" />
        <el-step :title="t('import.step3')" />
        <el-step :title="t('import.step4')" />
      </el-steps>
      <div class="row start">
        <el-select v-model="chosen" class="kind" :aria-label="t('form.kind')">
          <el-option v-for="k in data.kinds" :key="k.id" :value="k.id" :label="k.title" />
        </el-select>
        <FilePick primary :disabled="busy" :text="t('import.file')" @pick="begin" />
        <button type="button" class="btn" :disabled="busy" @click="template">{{ t('import.template') }}</button>
        <span v-if="busy" class="soft" role="status">{{ t('import.working') }}</span>
      </div>
      <p v-if="chosen === 'reference'" class="soft">{{ t('import.law') }}</p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <template v-if="job">
        <h2>{{ job.file }} · {{ job.title }} · {{ t('import.rows', { n: job.rows }) }} · {{ t(`import.${job.state}` as Key) }}</h2>
        <ImportQuestions v-if="open && job.questions?.length" :questions="job.questions" :busy="busy" @answer="answer" />
        <ImportMapping v-if="open" :job="job" @map="remap" />
        <ImportScans v-if="open" :job="job" :busy="busy" :run="run" :refresh="() => read(job!.id)" />
        <el-checkbox
          v-if="open && job.hidden"
          :model-value="job.skip_hidden ?? false"
          :disabled="busy"
          @change="(v: unknown) => skipHidden(v === true)"
        >
          {{ t('import.hidden', { n: job.hidden }) }}
        </el-checkbox>
        <details v-if="job.asides?.length">
          <summary>{{ t('import.asides', { n: job.asides.length }) }}</summary>
          <ul>
            <li v-for="a in job.asides" :key="`${a.sheet} ${a.row}`">
              {{ a.sheet }} {{ t('import.aside', { r: a.row, why: a.why }) }}
              <span class="soft">{{ a.text }}</span>
            </li>
          </ul>
        </details>
        <ImportErrors v-if="job.error_count" :job="job" />
        <p v-for="note in job.notes" :key="note" class="note">{{ note }}</p>
        <ImportTotals v-if="job.totals && open" :totals="job.totals" />
        <el-progress v-if="job.state === 'running'" :percentage="percent" :aria-label="t('import.running')" />
        <p v-if="job.state === 'checked' && !job.questions?.length" class="row">
          <b class="green">✓ {{ t('import.right') }}</b>
          <button type="button" class="btn main" :disabled="busy" @click="commit">{{ t('import.commit', { n: job.rows }) }}</button>
        </p>
        <FirstPasswords v-if="job.first_passwords?.length" :people="job.first_passwords" />
        <template v-if="job.touched?.length">
          <p class="note">{{ t('import.touched') }}</p>
          <MatterTable :label="t('import.touched')" :rows="job.touched" />
        </template>
      </template>
    </section>
    <WaitingDossiers v-if="data.kinds.some((k) => k.id === 'mediation')" @brought="load" />
    <MoveIn @brought="load" />
    <ScanProgress v-if="seesMatters" />
    <section class="card list">
      <h2>{{ t('import.list') }}</h2>
      <EmptyState v-if="!data.items.length" :text="t('import.none')" />
      <DataTable v-else :label="t('import.list')" :columns="columns" :rows="data.items" :row-key="(i) => i.id">
        <template #file="{ row }"><span class="wrap">{{ row.file }}</span></template>
        <template #do="{ row }">
          <button
            v-if="['mapping', 'checked'].includes(row.state) && row.id !== job?.id"
            type="button"
            class="btn small"
            :disabled="busy"
            @click="goOn(row.id)"
          >
            {{ t('import.goOn') }}
          </button>
          <el-popconfirm
            v-if="row.state === 'done'"
            :title="t('import.undoAsk', { n: row.done })"
            :confirm-button-text="t('import.undo')"
            width="260"
            @confirm="undo(row.id)"
          >
            <template #reference>
              <button type="button" class="btn small danger" :disabled="busy">{{ t('import.undo') }}</button>
            </template>
          </el-popconfirm>
        </template>
      </DataTable>
    </section>
  </div>
</template>

<style scoped>
.imports, .imports > section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.kind { width: 200px; }
</style>
