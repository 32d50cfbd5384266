<script setup lang="ts">
// A column of the trial: its heading, its field, and its smallest and largest value.
import { computed } from 'vue'
import type { Import } from '../../shared/types'
import { openList } from './trial'
import { t } from './words'

const props = defineProps<{ job: Import; column: Import['columns'][number]; disabled: boolean }>()
const emit = defineEmits<{ choose: [field: string] }>()
const proposed = computed(() => !props.column.field && props.job.fields.find((f) => f.key === props.column.proposed))
</script>

<template>
  <th scope="col">
    <b>{{ column.header || t('grid.noHeading') }}</b>
    <select
      :value="column.field" :disabled="disabled" :aria-label="t('grid.fieldOf', { column: column.header })"
      @change="emit('choose', ($event.target as HTMLSelectElement).value)" @keydown.up.down="openList"
    >
      <option value="">{{ t(job.live ? 'grid.intoNote' : 'import.leave') }}</option>
      <option v-for="f in job.fields" :key="f.key" :value="f.key">{{ f.required ? `${f.title} *` : f.title }}</option>
    </select>
    <button v-if="proposed" type="button" class="btn link small" :disabled="disabled" @click="emit('choose', proposed.key)">
      {{ t('import.perhaps', { field: proposed.title }) }}
    </button>
    <template v-if="column.least">
      <small class="num">{{ t('grid.least') }} {{ column.least }}</small>
      <small class="num">{{ t('grid.most') }} {{ column.most }}</small>
    </template>
  </th>
</template>

<style scoped>
th > * { display: block; }
b { max-width: 220px; overflow: hidden; color: var(--ink); text-overflow: ellipsis; }
select { width: 100%; min-width: 96px; max-width: 140px; min-height: 26px; margin: 2px 0; padding: 0 2px; font-size: 13px; }
.btn { padding: 0; }
</style>
