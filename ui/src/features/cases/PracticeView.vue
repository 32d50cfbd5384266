<script setup lang="ts">
// How townships settled the same type of dispute, and a draft of common guidance.
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import type { Column } from '../../kit/table'
import { api, newKey } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

type Figures = components['schemas']['PracticeOf']

const router = useRouter()
const reference = useReference()
const types = computed(() => {
  const field = reference.kind('mediation')?.fields.find((f) => f.key === 'type')
  return field ? reference.choices(field) : []
})
const type = ref('')
const years = 2
const since = new Date().setFullYear(new Date().getFullYear() - years)
const { data, problem, load } = useResource(
  async () => (type.value ? api.get('/practice', { query: { type: type.value, since } }) : null),
  [type],
)
const fen = 100
const yuan = (amount: number) => (amount ? Math.round(amount / fen).toLocaleString('zh-CN') : '—')
const share = (part: number, whole: number) => (whole ? part + t('mark.aside', { text: `${Math.round((part / whole) * 100)}%` }) : '—')
const columns = computed<Column<Figures>[]>(() => [
  { id: 'town', title: t('town') },
  { id: 'ended', title: t('ended'), numeric: true, text: (f) => f.ended },
  { id: 'agreed', title: t('agreed'), numeric: true, text: (f) => share(f.agreed, f.ended) },
  { id: 'days', title: t('days'), numeric: true, text: (f) => (f.agreed ? Math.max(1, f.days) : '—') },
  { id: 'amount', title: t('amount'), numeric: true, text: (f) => yuan(f.amount) },
  { id: 'kept', title: t('kept'), numeric: true, text: (f) => share(f.kept, f.agreed) },
  { id: 'breached', title: t('breached'), numeric: true },
])
const cases = (f: Figures) => ({ path: '/records', query: { kind: 'mediation', type: type.value, town: f.code, queue: 'all' } })

const { busy, problem: refused, run } = useTask()
const key = ref(newKey())
const draft = () => run(async () => {
  const all = data.value!.all
  const title = types.value.find((c) => c.value === type.value)?.text ?? ''
  const towns = data.value!.items.map((f) => t('opinionTown', { name: f.name!, ended: f.ended, agreed: f.agreed })).join(t('mark.also'))
  const content = t('opinionText', { ...all, days: Math.max(1, all.days), type: title, amount: yuan(all.amount), towns })
  const fields = { title: t('opinionTitle', { type: title }), class: 'guidance', content }
  const made = await api.post('/records', { body: { kind: 'notice', fields }, key: key.value })
  await router.push(`/r/${made.id}`)
})
</script>

<template>
  <PageHead />
  <section class="card">
    <label class="row type">
      <b>{{ t('type') }}</b>
      <ChoiceSelect
        id="practice-type" :model-value="type" :choices="types" :label="t('type')" class="grow"
        @update:model-value="(v) => (type = String(v ?? ''))"
      />
    </label>
    <EmptyState v-if="!type" :text="t('choose')" />
    <LoadState v-else-if="!data" :problem="problem" :rows="6" @retry="load" />
    <EmptyState v-else-if="!data.items.length" :text="t('none')" />
    <template v-else>
      <DataTable
        :label="t('type')" :columns="columns" :rows="[...data.items, { ...data.all, name: t('all') }]" :row-key="(f) => f.code ?? 'all'"
        :row-class="(f) => (f.code ? undefined : 'total')"
      >
        <template #town="{ row: f }">
          <RouterLink v-if="f.code" :to="cases(f)">{{ f.name }}</RouterLink><b v-else>{{ f.name }}</b>
        </template>
        <template #breached="{ row: f }"><span :class="{ amber: f.breached }">{{ f.breached }}</span></template>
      </DataTable>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p class="row draft">
        <button type="button" class="btn main" :disabled="busy" @click="draft">{{ t('opinion') }}</button>
        <span class="soft">{{ t('opinionWhy') }}</span>
      </p>
    </template>
  </section>
</template>

<style scoped>
.type { gap: 12px; max-width: 560px; margin-bottom: 12px; }
.draft { gap: 12px; margin-top: 14px; }
</style>
