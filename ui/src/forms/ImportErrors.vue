<script setup lang="ts">
import { computed } from 'vue'
import DataTable from '../kit/DataTable.vue'
import type { Column } from '../kit/table'
import { download } from '../shared/api'
import { t } from '../shared/i18n'
import { useTask } from '../shared/resource'
import type { Import } from '../shared/types'

const props = defineProps<{ job: Import }>()
// What an answer above mends needs no line of its own.
const errors = computed(() => props.job.errors.filter((e) => !e.asked).map((e, line) => ({ ...e, line })))
const { busy, problem, run } = useTask()
const marked = () => run(() => download(`/imports/${props.job.id}/mistakes`))
const columns = computed<Column<(typeof errors.value)[number]>[]>(() => [
  { id: 'where', title: t('import.where'), width: '150px', text: (e) => `${e.sheet ?? ''} ${t('import.at', { r: e.row, c: e.column })}` },
  { id: 'header', title: t('import.column'), width: '160px', text: (e) => e.header },
  { id: 'value', title: t('import.value'), width: '200px' },
  { id: 'why', title: t('import.why'), text: (e) => e.message },
])
</script>

<template>
  <section>
    <p class="error" role="alert">
      {{ errors.length ? t('import.errors', { n: job.error_count }) : t('import.answerFirst') }}
      <button v-if="job.id" type="button" class="btn small" :disabled="busy" @click="marked">{{ t('import.marked') }}</button>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <DataTable v-if="errors.length" class="errors" :label="t('import.why')" :columns="columns" :rows="errors" :row-key="(e) => `${e.line}`">
      <template #value="{ row }"><span class="wrap">{{ row.value }}</span></template>
    </DataTable>
  </section>
</template>

<style scoped>
.errors { max-height: 420px; }
</style>
