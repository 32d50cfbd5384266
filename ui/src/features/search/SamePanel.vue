<script setup lang="ts">
// What may be the same matter: why, side by side, and merged when a person
// says so.
import { ref, toRef } from 'vue'
import MergeDialog from './MergeDialog.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { RecordView, Row } from '../../shared/types'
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

// The petition officer cannot open a twin from another channel, so the desk compares and joins the two.
// The message does not name the twin, because a unit that reads both would learn who reported it.
const { busy, problem, run } = useTask()
const asked = ref<Record<string, string>>({})
const askDesk = (twin: Row) => run(async () => {
  const body = { note: t('twin.request'), mentions: [twin.custodian] }
  const { reached } = await api.post('/records/{id}/messages', { path: { id: props.record.id }, body })
  asked.value[twin.id] = t(reached.length ? 'twin.asked' : 'twin.unreached')
  emit('done')
})
const joinable = (twin: Row) => !props.record.restricted && ['reported', 'accepted', 'dispatched', 'in_progress'].includes(twin.state)
</script>

<template>
  <section v-if="data?.items.length" class="card">
    <h2>{{ t('form.duplicates') }}</h2>
    <ul>
      <li v-for="d in data.items" :key="d.row.id">
        <div class="grow">
          <p v-if="d.row.withheld">{{ d.row.heading }} · {{ d.row.state_title }}</p>
          <RouterLink v-else :to="`/r/${d.row.id}`">{{ d.row.title || d.row.heading }}</RouterLink>
          <p class="soft small">{{ [...(d.row.kind === record.kind ? [] : [d.row.kind_title]), ...d.reasons].join(' · ') }}</p>
        </div>
        <button v-if="!d.row.withheld" type="button" class="btn" @click="other = d.row.id">{{ t('merge.compare') }}</button>
        <span v-else-if="asked[d.row.id]" class="soft small" role="status">{{ asked[d.row.id] }}</span>
        <button v-else-if="joinable(d.row)" type="button" class="btn" :disabled="busy" @click="askDesk(d.row)">{{ t('twin.ask') }}</button>
      </li>
    </ul>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <MergeDialog v-if="other" :record="record" :other="other" @done="merged" @close="other = ''" />
  </section>
</template>

<style scoped>
ul { display: grid; gap: 10px; margin: 0; padding: 0; list-style: none; }
li { display: flex; gap: 12px; align-items: center; }
</style>
