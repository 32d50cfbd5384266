<script setup lang="ts">
// A table from elsewhere: upload it, check the trial, import, take back.
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import FilePick from '../../forms/FilePick.vue'
import ImportCommit from '../../forms/imports/ImportCommit.vue'
import ImportTrial from '../../forms/imports/ImportTrial.vue'
import { asFile, useTrial } from '../../forms/imports/trial'
import ConfirmButton from '../../kit/ConfirmButton.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import ProgressBar from '../../kit/ProgressBar.vue'
import type { Column } from '../../kit/table'
import MatterTable from '../../list/MatterTable.vue'
import { api, download } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import type { Import } from '../../shared/types'
import FirstPasswords from './FirstPasswords.vue'
import MoveIn from './MoveIn.vue'
import ScanProgress from './ScanProgress.vue'
import WaitingDossiers from './WaitingDossiers.vue'
import { t, type Key } from './words'

const { data, problem: failed, trace, load } = useResource(() => api.get('/imports'))
const kind = ref(String(useRoute().query.kind ?? '')) // a page may send people here for its list
const chosen = computed({ get: () => kind.value || data.value?.kinds[0]?.id || '', set: (k) => { kind.value = k } })
const seesMatters = useSession().has('duty_officer', 'leader', 'justice_officer', 'petition_officer', 'county_officer')
const trial = useTrial(load)
const { job, open, busy, problem, run } = trial

function begin([picked]: File[]) {
  const { query, file } = asFile(picked)
  return trial.begin(() => api.post('/imports', { query: { ...query, kind: chosen.value }, file }))
}
const template = () => run(() => download(`/imports/template?kind=${encodeURIComponent(chosen.value)}`))
const goOn = (id: string) => trial.begin(() => api.get('/imports/{id}', { path: { id } }))
const undo = (id: string) => trial.begin(() => api.post('/imports/{id}/undo', { path: { id } }))
const leftOut = computed(() => job.value?.totals?.out.map((out) => `${out.title} ${out.count}`).join(t('mark.and')))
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
      <div class="row start">
        <select v-model="chosen" class="input kind" :aria-label="t('form.kind')">
          <option v-for="k in data.kinds" :key="k.id" :value="k.id">{{ k.title }}</option>
        </select>
        <FilePick primary :disabled="busy" :text="t('import.file')" @pick="begin" />
        <button type="button" class="btn" :disabled="busy" @click="template">{{ t('import.template') }}</button>
        <span v-if="busy" class="soft" role="status">{{ t('import.working') }}</span>
      </div>
      <p v-if="chosen === 'reference'" class="soft">{{ t('import.law') }}</p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <template v-if="job">
        <h2>{{ job.file }} · {{ job.title }} · {{ t('import.rows', { n: job.rows }) }} · {{ t(`import.${job.state}` as Key) }}</h2>
        <template v-if="open">
          <ImportTrial :trial="trial" />
          <p class="row commit"><ImportCommit :trial="trial" /></p>
        </template>
        <ProgressBar v-else-if="job.state === 'running'" :percent="percent" :label="t('import.running')" />
        <template v-else-if="job.state !== 'undone'">
          <p v-for="note in job.live ? job.notes : []" :key="note" class="note">{{ note }}</p>
          <p v-if="job.state === 'done' && leftOut" class="note">{{ t('import.leftOut', { rows: leftOut }) }}</p>
          <p v-for="(e, i) in job.errors" :key="i" :class="job.state === 'failed' ? 'error' : 'soft small'">
            {{ e.sheet }} {{ e.row ? t('import.aside', { r: e.row, why: e.message }) : e.message }}
          </p>
        </template>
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
          <ConfirmButton
            v-if="row.state === 'done'" class="small danger" :disabled="busy" :text="t('import.undo')"
            :question="t('import.undoAsk', { n: row.done })" :answer="t('import.undo')" @confirm="undo(row.id)"
          />
        </template>
      </DataTable>
    </section>
  </div>
</template>

<style scoped>
.imports, .imports > section { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
.kind { width: 200px; }
.commit { position: sticky; bottom: 0; z-index: 3; padding: 8px 0; background: var(--card); }
</style>
