<script setup lang="ts">
// The sealed backups that the county's box keeps for its townships.
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import type { Column } from '../../kit/table'
import { api } from '../../shared/api'
import { dateTime, size } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import type { StoredBackup } from '../../shared/types'
import { t } from './words'

const { data, problem } = useResource(() => api.get('/backup/copies'))
const columns = computed<Column<StoredBackup>[]>(() => [
  { id: 'of', title: t('copies.of'), text: (b) => b.organisation_name || b.organisation },
  { id: 'made', title: t('copies.made'), text: (b) => dateTime(b.created_at) },
  { id: 'size', title: t('copies.size'), text: (b) => size(b.size) },
  { id: 'file', title: t('copies.file') },
])
</script>

<template>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <div v-else-if="data?.items.length" class="copies">
    <h3>{{ t('copies.title') }}</h3>
    <DataTable :label="t('copies.title')" :columns="columns" :rows="data.items" :row-key="(b) => b.id">
      <template #file="{ row }"><a :href="`/api/v1/backup/copies/${row.id}`" download>{{ t('copies.download') }}</a></template>
    </DataTable>
    <p class="soft small">{{ t('copies.hint') }}</p>
  </div>
</template>

<style scoped>
.copies { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; margin-top: 16px; }
</style>
