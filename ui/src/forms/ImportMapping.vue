<script setup lang="ts">
// The mapping screen for a list import: each column with its values as they will be stored.
import { computed } from 'vue'
import { t } from '../shared/i18n'
import type { Import } from '../shared/types'
import ColumnMapping from './ColumnMapping.vue'

const props = defineProps<{ job: Import }>()
const emit = defineEmits<{ map: [columns: Record<string, string>] }>()
const columns = computed(() => props.job.columns.map(({ header, field, proposed, sample }, index) =>
  ({ header, field, proposed, stored: (field && props.job.samples?.[index]?.join(' · ')) || sample })))
</script>

<template>
  <ColumnMapping
    :fields="job.fields" :columns="columns" :leave="t('import.leave')" @choose="(index, field) => emit('map', { [`#${index + 1}`]: field })"
  />
</template>
