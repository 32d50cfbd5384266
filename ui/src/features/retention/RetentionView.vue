<script setup lang="ts">
// This year's matters whose retention is over. People tick some, and keep them, ask to erase them, or agree to that.
import { computed, ref } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { date } from '../../shared/format'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

type Item = Schemas['RetentionItem']
type Decision = Schemas['RetentionDecision']['do']
const decisions: Decision[] = ['keep', 'ask', 'agree']
const perRequest = 200

const { data, problem, trace, forbidden, load } = useResource(() => api.get('/retention'))
const items = computed(() => data.value?.items ?? [])
const selected = ref<string[]>([])
const ticked = computed(() => new Set(selected.value))
const chosenFor = (decision: Decision) => items.value.filter((item) => ticked.value.has(item.id) && item.may.includes(decision))
const offered = computed(() => decisions.filter((decision) => items.value.some((item) => item.may.includes(decision))))
const columns = computed((): Column<Item>[] => [
  { id: 'number', title: t('number'), width: '15em' },
  { id: 'matter', title: t('matter'), text: (item) => item.title || item.kind },
  { id: 'closed', title: t('closed'), width: '6em', text: (item) => item.closed },
  { id: 'period', title: t('period'), width: '6em', text: (item) => t('years', { n: item.period }) },
  { id: 'state', title: t('state') },
  { id: 'people', title: t('people'), width: '13em', text: (item) => [item.by, item.agreed_by].filter(Boolean).join(' / ') },
])

const deciding = ref<Decision>()
const note = ref('')
/** A matter that was imported without a number is told from others by the end of its ID, which the printed list has too. */
const numberOf = ({ id, number }: { id: string; number: string }) => (number === id ? t('unnumbered', { end: id.slice(-6) }) : number)
const outcome = ref<{ done: number; refused: string[] }>()
const task = useTask()
const decide = (decision: Decision) => task.run(async () => {
  const chosen = chosenFor(decision)
  const total = { done: 0, refused: [] as string[] }
  try {
    for (let from = 0; from < chosen.length; from += perRequest) {
      const part = chosen.slice(from, from + perRequest)
      const got = await api.post('/retention', { body: { do: decision, ids: part.map((item) => item.id), note: note.value } })
      total.done += got.done
      for (const { id, why } of got.refused) {
        total.refused.push(t('refused', { number: numberOf(part.find((item) => item.id === id)!), why }))
      }
    }
  } finally {
    await load() // After a failure too, since earlier parts were taken.
    outcome.value = total
  }
  selected.value = []
  note.value = ''
  deciding.value = undefined
})
</script>

<template>
  <PageHead :hint="t('hint')">
    <template v-if="data" #beside>{{ t('total', { year: data.year, n: data.total }) }}</template>
    <button v-for="d in offered" :key="d" type="button" class="btn" :disabled="!chosenFor(d).length" @click="deciding = d">
      {{ t(`do.${d}`) }}
    </button>
    <PrintButton v-if="items.length" href="/api/v1/retention/paper" :text="t('paper')" />
  </PageHead>
  <LoadState v-if="!data" :problem="problem" :trace="trace" :forbidden="forbidden" @retry="load" />
  <EmptyState v-else-if="!items.length" :text="t('none')" />
  <div v-else class="pile">
    <p v-if="data.total > items.length" class="note">{{ t('bounded', { n: items.length }) }}</p>
    <p v-if="outcome" role="status">{{ t('done', { n: outcome.done }) }}</p>
    <p v-for="refusal in outcome?.refused" :key="refusal" class="error" role="alert">{{ refusal }}</p>
    <DataTable
      v-model:selected="selected" class="card" fixed :label="t('matter')" :columns="columns" :rows="items" :row-key="(item) => item.id"
      :row-name="(item) => (item.may.length ? numberOf(item) : undefined)"
    >
      <template #number="{ row }">
        <a v-if="row.title" class="num" :href="`/app/r/${row.id}`" target="_blank" rel="noopener">{{ numberOf(row) }}</a>
        <span v-else class="num">{{ numberOf(row) }}</span>
      </template>
      <template #state="{ row }">
        {{ t(`state.${row.state}`, { day: date(row.erased_at ?? 0) }) }}
        <span v-if="row.why" class="soft small" :title="row.why">{{ row.why }}</span>
      </template>
    </DataTable>
  </div>
  <ModalDialog v-if="deciding" :title="t(`do.${deciding}`)" @close="deciding = undefined">
    <form class="pile" @submit.prevent="decide(deciding)">
      <p>{{ t(`confirm.${deciding}`, { n: chosenFor(deciding).length }) }}</p>
      <label v-if="deciding === 'keep'" class="field">
        {{ t('note') }} <input v-model="note" required maxlength="200" autocomplete="off">
      </label>
      <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
      <p class="right">
        <button type="submit" class="btn" :class="deciding === 'agree' ? 'danger' : 'main'" :disabled="task.busy.value">
          {{ t(`do.${deciding}`) }}
        </button>
      </p>
    </form>
  </ModalDialog>
</template>
