<script setup lang="ts">
import { computed } from 'vue'
import { download } from '../shared/api'
import { t } from '../shared/i18n'
import { useTask } from '../shared/resource'
import type { Import } from '../shared/types'

const props = defineProps<{ job: Import }>()
// What an answer above mends needs no line of its own.
const errors = computed(() => props.job.errors.filter((e) => !e.asked))
const { busy, problem, run } = useTask()
const marked = () => run(() => download(`/imports/${props.job.id}/mistakes`))
</script>

<template>
  <section>
    <p class="error" role="alert">
      {{ errors.length ? t('import.errors', { n: job.error_count }) : t('import.answerFirst') }}
      <el-button v-if="job.id" size="small" :loading="busy" @click="marked">{{ t('import.marked') }}</el-button>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <el-table v-if="errors.length" :data="errors" size="small" max-height="420">
      <el-table-column :label="t('import.where')" width="150">
        <template #default="{ row }: { row: Import['errors'][number] }">
          {{ row.sheet }} {{ t('import.at', { r: row.row, c: row.column }) }}
        </template>
      </el-table-column>
      <el-table-column prop="header" :label="t('import.column')" width="160" />
      <el-table-column prop="value" :label="t('import.value')" width="200" show-overflow-tooltip />
      <el-table-column prop="message" :label="t('import.why')" min-width="240" />
    </el-table>
  </section>
</template>
