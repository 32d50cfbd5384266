<script setup lang="ts">
// The message that tells a unit of its matter: as a card, or as a button of the notice that shows its text when it is reached.
import { onBeforeUnmount, useTemplateRef, watch } from 'vue'
import { api } from '../../shared/api'
import { shortTime } from '../../shared/i18n'
import { useWorkbench } from '../../shared/stores/workbench'
import type { RecordView } from '../../shared/types'
import { messageInView } from '../notice'
import { useCopyKey } from '../submitkey'
import MessageText from './MessageText.vue'
import { t } from './words'

const props = defineProps<{ record: string; task: NonNullable<RecordView['unit_task']>; inNotice?: boolean; edit?: () => void }>()
const emit = defineEmits<{ noted: [] }>()
const text = useTemplateRef('text')
useCopyKey(() => text.value?.copy())

async function note() {
  await api.post('/records/{id}/task/copied', { path: { id: props.record } })
  useWorkbench().tick++
  emit('noted')
}

if (!props.inNotice) {
  watch(() => props.record, (id) => { messageInView.value = id }, { immediate: true })
  onBeforeUnmount(() => { if (messageInView.value === props.record) messageInView.value = '' })
}
</script>

<template>
  <MessageText
    ref="text" :class="inNotice ? 'folded' : 'card task-message'" :message="task.message" :unit="task.unit" :note="note" keys="Alt+C"
  >
    <h2 v-if="!inNotice">{{ t('messageFor', { unit: task.unit }) }}</h2>
    <template #below="{ quiet }">
      <button v-if="edit" type="button" class="btn small" @click="edit">{{ t('changeMessage') }}</button>
      <p v-if="task.copied_at && quiet" class="soft small">{{ t('copiedAt', { time: shortTime(task.copied_at) }) }}</p>
      <p v-if="task.no_link" class="soft small">{{ task.no_link }}</p>
      <p v-if="task.texted" class="soft small">{{ t('texted', { state: task.texted }) }}</p>
    </template>
  </MessageText>
</template>

<style scoped>
.folded { flex: none; }
.folded :deep(.text) {
  position: absolute; top: 100%; right: 0; width: min(340px, 100%); padding: 4px 8px; border: 1px solid var(--line);
  border-radius: var(--radius); background: var(--card); box-shadow: 0 4px 14px rgba(8, 30, 60, .25);
}
.folded:not(:hover, :focus-within, .failed) :deep(.text) { opacity: 0; pointer-events: none; }
</style>
