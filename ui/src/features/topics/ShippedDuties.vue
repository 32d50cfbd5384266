<script setup lang="ts">
// The responsibilities that come with the system, each with the local unit that it proposes.
import { computed, ref } from 'vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import DataTable from '../../kit/DataTable.vue'
import LoadState from '../../kit/LoadState.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { useResource, useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

type Duty = Schemas['ShippedDuty']

const props = defineProps<{ mayAdd: boolean; typed: string; titles: string[]; reload: () => Promise<unknown> }>()
const { data, problem, load } = useResource(() => api.get('/registers/duties'), [() => props.titles.join()])
const lead = (duty: Duty) => (duty.lead ? useReference().orgName(duty.lead) : t('village'))
const rows = computed(() => (data.value?.items ?? [])
  .filter((duty) => props.typed.split(/\s+/).every((word) => `${duty.title} ${lead(duty)}`.includes(word))))
const columns = computed<Column<Duty>[]>(() => [
  { id: 'topic', title: t('topic'), text: (duty) => duty.title },
  { id: 'lead', title: t('lead'), text: (duty) => (duty.off && !duty.replaced ? '' : lead(duty)) },
  { id: 'status', title: t('status'), text: (duty) => t(duty.replaced ? 'replaced' : duty.off ? 'off' : 'inUse') },
  ...(props.mayAdd ? [{ id: 'actions', title: t('change'), width: '13em' }] : []),
])

const { problem: refusal, run } = useTask()
const toggle = (duty: Duty) => run(async () => {
  await api.put('/registers/duties', { body: { topic: duty.topic, off: !duty.off } })
  await load()
})
const changing = ref<Duty>()
async function changed() {
  changing.value = undefined
  await Promise.all([props.reload(), load()])
}
</script>

<template>
  <section class="card pile shipped">
    <h2>{{ t('shipped') }}</h2>
    <p class="soft">{{ t('shippedWhy') }}</p>
    <p v-if="refusal" class="error" role="alert">{{ refusal }}</p>
    <LoadState v-if="!data" :problem="problem" @retry="load" />
    <DataTable v-else-if="rows.length" :label="t('shipped')" :columns="columns" :rows="rows" :row-key="(duty) => duty.topic">
      <template #actions="{ row }">
        <span v-if="!row.replaced" class="row">
          <button type="button" class="btn small" :aria-label="`${t('change')} ${row.title}`" @click="changing = row">
            {{ t('change') }}
          </button>
          <button type="button" class="btn small" :aria-label="`${t(row.off ? 'turnOn' : 'turnOff')} ${row.title}`" @click="toggle(row)">
            {{ t(row.off ? 'turnOn' : 'turnOff') }}
          </button>
        </span>
      </template>
    </DataTable>
  </section>
  <EntryDialog
    v-if="changing" kind="duty_item" :title="`${t('change')} ${changing.title}`" :only="['lead', 'assists', 'types', 'words']"
    :begin="{ title: changing.name, types: [changing.type], lead: changing.lead }" @done="changed" @close="changing = undefined"
  />
</template>

<style scoped>
.shipped { margin-top: var(--gap); }
</style>
