<script setup lang="ts">
// How townships settled the same type of dispute, and a draft of common guidance.
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import ChoiceSelect from '../../forms/ChoiceSelect.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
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
const columns = ['town', 'ended', 'agreed', 'days', 'amount', 'kept', 'breached'] as const
const fen = 100
const yuan = (amount: number) => (amount ? Math.round(amount / fen).toLocaleString('zh-CN') : '—')
const share = (part: number, whole: number) => (whole ? part + t('mark.aside', { text: `${Math.round((part / whole) * 100)}%` }) : '—')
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
      <div class="scroll">
        <table>
          <thead>
            <tr>
              <th v-for="k in columns" :key="k" scope="col">{{ t(k) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="f in [...data.items, { ...data.all, name: t('all') }]" :key="f.code ?? 'all'" :class="{ all: !f.code }">
              <td><RouterLink v-if="f.code" :to="cases(f)">{{ f.name }}</RouterLink><b v-else>{{ f.name }}</b></td>
              <td class="num">{{ f.ended }}</td>
              <td class="num">{{ share(f.agreed, f.ended) }}</td>
              <td class="num">{{ f.agreed ? Math.max(1, f.days) : '—' }}</td>
              <td class="num">{{ yuan(f.amount) }}</td>
              <td class="num">{{ share(f.kept, f.agreed) }}</td>
              <td class="num" :class="{ amber: f.breached }">{{ f.breached }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <p class="row draft">
        <el-button type="primary" :loading="busy" @click="draft">{{ t('opinion') }}</el-button>
        <span class="soft">{{ t('opinionWhy') }}</span>
      </p>
    </template>
  </section>
</template>

<style scoped>
.type { gap: 12px; max-width: 560px; margin-bottom: 12px; }
.scroll { overflow-x: auto; }
table { width: 100%; border-collapse: collapse; }
th, td { padding: 9px 10px; border-bottom: 1px solid var(--line); text-align: right; }
th { color: var(--soft); font-weight: 500; }
th:first-child, td:first-child { text-align: left; }
.all td { font-weight: 600; }
.draft { gap: 12px; margin-top: 14px; }
</style>
