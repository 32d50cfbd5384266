<script setup lang="ts">
// What was understood of a table: for each column its field, and values as
// they will be stored.
import { computed } from 'vue'
import DataTable from '../kit/DataTable.vue'
import type { Column } from '../kit/table'
import { t } from '../shared/i18n'
import type { Import } from '../shared/types'

type Heading = Import['columns'][number] & { index: number }
const props = defineProps<{ job: Import }>()
const emit = defineEmits<{ map: [columns: Record<string, string>] }>()

// Two columns may have one heading, so each is named by its place.
const choose = (index: number, field: string) => emit('map', { [`#${index + 1}`]: field })
const title = (key: string) => props.job.fields.find((f) => f.key === key)?.title ?? key
const stored = (h: Heading) => (h.field && props.job.samples?.[h.index]?.join(' · ')) || h.sample
const headings = computed(() => props.job.columns.map((c, index) => ({ ...c, index })))
const columns = computed<Column<Heading>[]>(() => [
  { id: 'header', title: t('import.column'), width: '22%', text: (h) => h.header },
  { id: 'field', title: t('import.field'), width: '30%' },
  { id: 'stored', title: t('import.stored') },
])
</script>

<template>
  <DataTable :label="t('import.field')" :columns="columns" :rows="headings" :row-key="(h) => `${h.index}`">
    <template #field="{ row }">
      <el-select :model-value="row.field" class="choice" filterable :aria-label="row.header" @change="(v: string) => choose(row.index, v)">
        <el-option value="" :label="t('import.leave')" />
        <el-option v-for="f in job.fields" :key="f.key" :value="f.key" :label="f.required ? `${f.title} *` : f.title" />
      </el-select>
      <button v-if="!row.field && row.proposed" type="button" class="btn link small" @click="choose(row.index, row.proposed)">
        {{ t('import.perhaps', { field: title(row.proposed) }) }}
      </button>
    </template>
    <template #stored="{ row }"><span class="sample" :class="{ soft: !row.field }" :title="stored(row)">{{ stored(row) }}</span></template>
  </DataTable>
</template>

<style scoped>
.choice { min-width: 180px; }
.sample { display: -webkit-box; overflow: hidden; overflow-wrap: anywhere; -webkit-box-orient: vertical; -webkit-line-clamp: 2; }
</style>
