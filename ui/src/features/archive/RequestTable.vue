<script setup lang="ts">
// Requests for files: the reader's own, and those made to the reader's township.
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import EmptyState from '../../kit/EmptyState.vue'
import type { Column } from '../../kit/table'
import type { Schemas } from '../../shared/behind'
import { date } from '../../shared/format'
import { t } from './words'

type Request = Schemas['FileRequest']
defineProps<{ requests: Request[] }>()
const emit = defineEmits<{ open: [id: string] }>()
const columns = computed<Column<Request>[]>(() => [
  { id: 'when', title: t('when'), text: (r) => date(r.at), width: '8em' },
  { id: 'case', title: t('case') },
  { id: 'who', title: t('who') },
  { id: 'reason', title: t('reason'), text: (r) => r.purpose },
  { id: 'state', title: t('answer') },
  { id: 'action', title: t('action'), actions: true, width: '8em' },
])
</script>

<template>
  <EmptyState v-if="!requests.length" :text="t('noRequests')" />
  <DataTable v-else :label="t('requests')" :columns="columns" :rows="requests" :row-key="(r) => r.id">
    <template #case="{ row: r }">
      <RouterLink v-if="r.case || r.digest" :to="`/r/${r.case || r.digest}`">{{ r.title }}</RouterLink>
      <template v-else>{{ r.title }}</template>
      <span class="soft small below">{{ r.township }}</span>
    </template>
    <template #who="{ row: r }">{{ r.reader }} <span class="soft small below">{{ r.office }}</span></template>
    <template #state="{ row: r }">
      <b>{{ t(`state.${r.state}`, { day: r.until ? date(r.until) : '' }) }}</b>
      <span v-if="r.decider" class="soft small below wrap">{{ [r.decider, r.answer].filter(Boolean).join(t('mark.colon')) }}</span>
    </template>
    <template #action="{ row: r }">
      <button v-if="r.decides || (r.mine && r.state === 'lent')" type="button" class="btn small" @click="emit('open', r.id)">
        {{ t(r.decides ? 'decide' : 'read') }}
      </button>
    </template>
  </DataTable>
</template>

<style scoped>
.below { display: block; }
</style>
