<script setup lang="ts">
// The one mapping screen: for each column or JSON path of a sample, the field that it holds.
import { computed } from 'vue'
import ChoiceSelect from '../kit/ChoiceSelect.vue'
import DataTable from '../kit/DataTable.vue'
import type { Column } from '../kit/table'
import { t } from '../shared/i18n'
import { t as word } from './words'

interface Source { header: string; field?: string; proposed?: string; sample?: string; stored?: string }
type Row = Source & { index: number }

const props = defineProps<{
  fields: { key: string; title: string; required?: boolean }[]
  columns: Source[]
  /** What the choice of no field is called. */
  leave: string
  disabled?: boolean
}>()
// Two columns may have one heading, so each is named by its place.
const emit = defineEmits<{ choose: [index: number, field: string] }>()

const title = (key: string) => props.fields.find((f) => f.key === key)?.title ?? key
const choices = computed(() => [
  { value: '', text: props.leave },
  ...props.fields.map((f) => ({ value: f.key, text: f.required ? `${f.title} *` : f.title })),
])
const rows = computed(() => props.columns.map((c, index) => ({ ...c, index })))
const shown = computed<Column<Row>[]>(() => [
  { id: 'header', title: t('import.column'), width: '22%' },
  { id: 'field', title: t('import.field'), width: '30%' },
  ...(props.columns.some((c) => c.sample) ? [{ id: 'sample', title: word('sample') }] : []),
  ...(props.columns.some((c) => c.stored) ? [{ id: 'stored', title: t('import.stored') }] : []),
])
</script>

<template>
  <DataTable :label="t('import.field')" :columns="shown" :rows="rows" :row-key="(r) => `${r.index}`">
    <template #header="{ row }"><span class="value" :title="row.header">{{ row.header }}</span></template>
    <template #field="{ row }">
      <ChoiceSelect
        :model-value="row.field" class="choice" complete required :choices="choices" :placeholder="leave" :disabled="disabled"
        :label="row.header" @update:model-value="emit('choose', row.index, $event as string)"
      />
      <button
        v-if="!row.field && row.proposed" type="button" class="btn link small" :disabled="disabled"
        @click="emit('choose', row.index, row.proposed)"
      >
        {{ t('import.perhaps', { field: title(row.proposed) }) }}
      </button>
    </template>
    <template #sample="{ row }"><span class="value soft" :title="row.sample">{{ row.sample }}</span></template>
    <template #stored="{ row }"><span class="value" :class="{ soft: !row.field }" :title="row.stored">{{ row.stored }}</span></template>
  </DataTable>
</template>

<style scoped>
.choice { min-width: 180px; }
.value { display: -webkit-box; overflow: hidden; overflow-wrap: anywhere; -webkit-box-orient: vertical; -webkit-line-clamp: 2; }
</style>
