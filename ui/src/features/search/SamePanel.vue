<script setup lang="ts">
// What may be the same matter: why, side by side, and merged when a person
// says so.
import { ref, toRef } from 'vue'
import MergeDialog from './MergeDialog.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ done: [] }>()
// A hint only: without it the page is whole.
const { data, load } = useResource(
  () => api.get('/records/{id}/duplicates', { path: { id: props.record.id } }),
  [toRef(() => props.record.id)],
)
const other = ref('')
function merged() {
  other.value = ''
  emit('done')
  void load()
}
</script>

<template>
  <section v-if="data?.items.length" class="card">
    <h2>{{ t('form.duplicates') }}</h2>
    <ul>
      <li v-for="d in data.items" :key="d.row.id">
        <div class="grow">
          <RouterLink :to="`/r/${d.row.id}`">{{ d.row.title || d.row.heading }}</RouterLink>
          <p class="soft small">{{ [...(d.row.kind === record.kind ? [] : [d.row.kind_title]), ...d.reasons].join(' · ') }}</p>
        </div>
        <button type="button" class="btn" @click="other = d.row.id">{{ t('merge.compare') }}</button>
      </li>
    </ul>
    <MergeDialog v-if="other" :record="record" :other="other" @done="merged" @close="other = ''" />
  </section>
</template>

<style scoped>
ul { display: grid; gap: 10px; margin: 0; padding: 0; list-style: none; }
li { display: flex; gap: 12px; align-items: center; }
</style>
