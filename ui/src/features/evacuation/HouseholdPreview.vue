<script setup lang="ts">
// Shows how the box reads the households that are being typed or pasted.
import { computed, ref, watch } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ text: string }>()
const pauses = ref(0)
watch(() => props.text, (_text, _before, onCleanup) => {
  const timer = window.setTimeout(() => pauses.value++, 300)
  onCleanup(() => clearTimeout(timer))
})
const { data, problem } = useResource(() => api.post('/evacuations/preview', { body: { text: props.text } }), [pauses])
const rows = computed(() => [...data.value?.rows ?? []].sort((a, b) => Number(!a.problem) - Number(!b.problem)))
const read = computed(() => rows.value.filter((r) => !r.skipped && !r.problem))
const columns = computed(() => (['line', 'name', 'people', 'remark'] as const).map((id) => ({ id, title: t(`column.${id}`) })))
</script>

<template>
  <div class="preview">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <template v-else-if="data">
      <p role="status"><b>{{ t('read', { n: read.length, people: read.reduce((sum, r) => sum + r.people, 0) }) }}</b></p>
      <DataTable :label="t('preview')" :columns="columns" :rows="rows" :row-key="(r) => String(r.line)">
        <template #line="{ row }">{{ row.line }}</template>
        <template #name="{ row }"><span :class="{ soft: row.skipped }">{{ row.name }}</span></template>
        <template #people="{ row }"><b>{{ row.skipped || row.problem ? '—' : row.people }}</b></template>
        <template #remark="{ row }">
          <span class="wrap" :class="{ red: row.problem }">{{ row.skipped ? t('skipped') : row.problem || row.remark }}</span>
        </template>
      </DataTable>
    </template>
  </div>
</template>

<style scoped>
.preview { width: 100%; margin-top: 8px; line-height: 1.5; }
</style>
