<script setup lang="ts">
// A table from elsewhere: upload, map the columns, try every row, bring
// all or none, take back.
import { computed, onBeforeUnmount, ref } from 'vue'
import { useRoute } from 'vue-router'
import FilePick from '../../forms/FilePick.vue'
import ImportErrors from '../../forms/ImportErrors.vue'
import ImportMapping from '../../forms/ImportMapping.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api, download } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import type { Import, MappingInput } from '../../shared/types'
import ImportQuestions from './ImportQuestions.vue'
import ImportScans from './ImportScans.vue'
import ImportTotals from './ImportTotals.vue'
import MoveIn from './MoveIn.vue'
import { t, type Key } from './words'

const { data, problem: failed, trace, load } = useResource(() => api.get('/imports'))
const kind = ref(String(useRoute().query.kind ?? '')) // a page may send people here for its list
const chosen = computed({ get: () => kind.value || data.value?.kinds[0]?.id || '', set: (k) => { kind.value = k } })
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
const goOn = (id: string) => run(async () => { job.value = await api.get('/imports/{id}', { path: { id } }) })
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
</script>

<template>
  <PageHead :title="t('import.title')" :hint="t('import.hint')" />
  <div v-if="!data" class="card"><LoadState :problem="failed" :trace="trace" @retry="load" /></div>
  <div v-else class="imports">
    <section class="card">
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
        <el-button :disabled="busy" @click="template">{{ t('import.template') }}</el-button>
        <span v-if="busy" class="soft" role="status">{{ t('import.working') }}</span>
      </div>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <template v-if="job">
        <h2>{{ job.file }} · {{ job.title }} · {{ t('import.rows', { n: job.rows }) }} · {{ t(`import.${job.state}` as Key) }}</h2>
        <ImportQuestions v-if="open && job.questions?.length" :questions="job.questions" :busy="busy" @answer="answer" />
        <ImportMapping v-if="open" :job="job" @map="remap" />
        <ImportScans v-if="open" :job="job" @tried="goOn(job.id)" />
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
        <p v-if="job.state === 'checked'" class="row">
          <b class="green">✓ {{ t('import.right') }}</b>
          <el-button type="primary" :loading="busy" @click="commit">{{ t('import.commit', { n: job.rows }) }}</el-button>
        </p>
        <template v-if="job.first_passwords?.length">
          <p class="note">{{ t('import.passwords') }}</p>
          <el-table :data="job.first_passwords" size="small" max-height="320">
            <el-table-column prop="name" :label="t('sign.name')" />
            <el-table-column prop="username" :label="t('sign.user')" />
            <el-table-column prop="password" :label="t('import.password')" />
          </el-table>
        </template>
        <template v-if="job.touched?.length">
          <p class="note">{{ t('import.touched') }}</p>
          <RowList :rows="job.touched" :href="(r) => `/app/r/${r.id}`" empty="" />
        </template>
      </template>
    </section>
    <MoveIn @brought="load" />
    <section class="card list">
      <h2>{{ t('import.list') }}</h2>
      <el-table :data="data.items" :empty-text="t('import.none')">
        <el-table-column :label="t('duty.when')" width="160">
          <template #default="{ row }: { row: Import }"><time>{{ dateTime(row.created_at) }}</time></template>
        </el-table-column>
        <el-table-column prop="title" :label="t('form.kind')" width="130" />
        <el-table-column prop="file" :label="t('import.fileName')" min-width="160" show-overflow-tooltip />
        <el-table-column :label="t('import.count')" width="110">
          <template #default="{ row }: { row: Import }"><span class="num">{{ row.done }} / {{ row.rows }}</span></template>
        </el-table-column>
        <el-table-column :label="t('list.state')" width="100">
          <template #default="{ row }: { row: Import }">{{ t(`import.${row.state}` as Key) }}</template>
        </el-table-column>
        <el-table-column width="110" :label="t('admin.do')">
          <template #default="{ row }: { row: Import }">
            <el-button
              v-if="['mapping', 'checked'].includes(row.state) && row.id !== job?.id"
              size="small"
              :disabled="busy"
              @click="goOn(row.id)"
            >
              {{ t('import.goOn') }}
            </el-button>
            <el-popconfirm
              v-if="row.state === 'done'"
              :title="t('import.undoAsk', { n: row.done })"
              :confirm-button-text="t('import.undo')"
              width="260"
              @confirm="undo(row.id)"
            >
              <template #reference>
                <el-button size="small" type="danger" plain :disabled="busy">{{ t('import.undo') }}</el-button>
              </template>
            </el-popconfirm>
          </template>
        </el-table-column>
      </el-table>
    </section>
  </div>
</template>

<style scoped>
.imports, .imports > section { display: grid; gap: var(--gap); }
.kind { width: 200px; }
</style>
