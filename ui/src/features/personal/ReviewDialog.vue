<script setup lang="ts">
// A leader decides on every record that has the person of a request, before anything leaves or is erased.
import { computed, ref, watch } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { useResource, useTask } from '../../shared/resource'
import type { RecordView } from '../../shared/types'
import { type Asked, type Decision, firstDecision, isDecided } from './decision'
import FindingCard from './FindingCard.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ done: [RecordView]; close: [] }>()
const path = { id: props.record.id }
const asked = props.record.type as Asked
const { data, problem, trace, forbidden, load } = useResource(() => api.get('/data-requests/{id}/review', { path }))
const decisions = ref<Record<string, Decision>>({})
const typed = ref('')
const words = computed(() => typed.value.split(/[\s,\uff0c\u3001]+/).filter(Boolean))
const task = useTask()

// A new search keeps the decisions on the records that have not changed.
watch(data, (now, before) => {
  if (!now) return
  if (!before) typed.value = now.last.words?.join(' ') ?? ''
  decisions.value = Object.fromEntries(now.items.map((f) => {
    const { id } = f.record
    const same = before?.items.some((b) => b.record.id === id && b.seen === f.seen && b.kept === f.kept && b.corrected === f.corrected)
    return [id, same ? decisions.value[id]! : firstDecision(asked, f, now.last.items?.find((d) => d.id === id))]
  }))
}, { flush: 'sync' })
const undecided = computed(() => data.value?.items.filter((f) => !isDecided(f, decisions.value[f.record.id]!)).length ?? 0)

const approve = () => task.run(async () => {
  const items = data.value!.items.map(({ record: { id }, seen }) => {
    const { choice, ...rest } = decisions.value[id]!
    return { id, seen, choice: choice || 'omit', ...rest }
  })
  await api.post('/data-requests/{id}/review', { path, body: { items, words: words.value } })
  emit('done', (await api.get('/records/{id}', { path })) as RecordView)
})
</script>

<template>
  <ModalDialog wide :title="t('review')" @close="emit('close')">
    <LoadState v-if="!data" :problem="problem" :trace="trace" :forbidden="forbidden" @retry="load" />
    <p v-else-if="!data.items.length">{{ t('none') }}</p>
    <div v-else class="pile review">
      <p>{{ t(asked) }}</p>
      <p v-if="data.more" class="note">{{ t('more') }}</p>
      <label v-if="asked === 'see'" class="field">{{ t('words') }}<input v-model="typed" maxlength="500" autocomplete="off"></label>
      <FindingCard
        v-for="f in data.items" :key="f.record.id"
        v-model:choice="decisions[f.record.id]!.choice" v-model:reason="decisions[f.record.id]!.reason"
        v-model:struck="decisions[f.record.id]!.struck" v-model:restored="decisions[f.record.id]!.restored"
        :asked="asked" :finding="f" :words="words"
      />
    </div>
    <template #footer>
      <p v-if="task.problem.value || (data && problem)" class="error" role="alert">{{ task.problem.value || problem }}</p>
      <span v-else-if="undecided" class="amber" role="status">{{ t('undecided', { n: undecided }) }}</span>
      <button type="button" class="btn" @click="load">{{ t('again') }}</button>
      <button type="button" class="btn main" :disabled="!data || !!undecided || task.busy.value" @click="approve">
        {{ t('approve') }}
      </button>
    </template>
  </ModalDialog>
</template>
