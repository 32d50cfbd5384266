<script setup lang="ts">
// What was understood of a table: for each column its field, and values as
// they will be stored.
import { t } from '../shared/i18n'
import type { Import } from '../shared/types'

type Column = Import['columns'][number]
const props = defineProps<{ job: Import }>()
const emit = defineEmits<{ map: [columns: Record<string, string>] }>()

// Two columns may have one heading, so each is named by its place.
const choose = (index: number, field: string) => emit('map', { [`#${index + 1}`]: field })
const title = (key: string) => props.job.fields.find((f) => f.key === key)?.title ?? key
const stored = (index: number, column: Column) => (column.field && props.job.samples?.[index]?.join(' · ')) || column.sample
</script>

<template>
  <el-table :data="job.columns" size="small">
    <el-table-column prop="header" :label="t('import.column')" min-width="140" />
    <el-table-column :label="t('import.field')" min-width="220">
      <template #default="{ row, $index }: { row: Column; $index: number }">
        <el-select :model-value="row.field" filterable :aria-label="row.header" @change="(v: string) => choose($index, v)">
          <el-option value="" :label="t('import.leave')" />
          <el-option v-for="f in job.fields" :key="f.key" :value="f.key" :label="f.required ? `${f.title} *` : f.title" />
        </el-select>
        <el-button v-if="!row.field && row.proposed" link type="primary" @click="choose($index, row.proposed)">
          {{ t('import.perhaps', { field: title(row.proposed) }) }}
        </el-button>
      </template>
    </el-table-column>
    <el-table-column :label="t('import.stored')" min-width="260" show-overflow-tooltip>
      <template #default="{ row, $index }: { row: Column; $index: number }">
        <span :class="{ soft: !row.field }">{{ stored($index, row) }}</span>
      </template>
    </el-table-column>
  </el-table>
</template>
