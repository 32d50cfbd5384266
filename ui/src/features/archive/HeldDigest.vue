<script setup lang="ts">
// On a filed case about a family or health: its digest, to be read before the county gets it.
import { ref } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView, reload: () => Promise<void> }>()
// The dialog keeps the text with which it opened, so a change that arrives meanwhile is not released unread.
const shown = ref<RecordView['held_digest']>()
const { busy, problem, run } = useTask()
const release = (seen: string) => run(async () => {
  await api.post('/records/{id}/digest', { path: { id: props.record.id }, body: { seen } })
  shown.value = undefined
  await props.reload()
})
</script>

<template>
  <p class="note row">
    <span class="grow">{{ t('digestHeld') }}</span>
    <button type="button" class="btn" @click="shown = record.held_digest">{{ t('readDigest') }}</button>
  </p>
  <ModalDialog v-if="shown" :title="t('readDigest')" @close="shown = undefined">
    <div class="pile">
      <p class="soft">{{ t('releaseMeans') }}</p>
      <strong>{{ shown.title }}</strong>
      <p class="wrap">{{ shown.facts }}</p>
      <p v-if="shown.terms" class="wrap">{{ shown.terms }}</p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </div>
    <template #footer>
      <button type="button" class="btn main" :disabled="busy" @click="release(shown.seen)">{{ t('releaseDigest') }}</button>
    </template>
  </ModalDialog>
</template>
