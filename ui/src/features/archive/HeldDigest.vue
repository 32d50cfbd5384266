<script setup lang="ts">
// On a filed case: whether the county gets its digest, and the way to read, correct, withhold or release it.
import { computed, ref } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import type { RecordView } from '../../shared/types'
import DigestFields from './DigestFields.vue'
import { t } from './words'

const props = defineProps<{ record: RecordView, reload: () => Promise<void> }>()
const state = computed(() => props.record.held_digest?.state as 'shared' | 'waits' | 'withheld')
const open = ref(false)
let store: (() => Promise<boolean>) | undefined
const before = (work: typeof store) => { store = work }
async function save() {
  if (!await store?.()) return
  open.value = false
  await props.reload()
}
</script>

<template>
  <p class="note row">
    <span class="grow">{{ t(`digest.${state}`) }}</span>
    <button type="button" class="btn" @click="open = true">{{ t('readDigest') }}</button>
  </p>
  <ModalDialog v-if="open" :title="t('readDigest')" @close="open = false">
    <DigestFields :record="record" :before="before" />
    <template #footer>
      <button type="button" class="btn main" @click="save">{{ t('saveDigest') }}</button>
    </template>
  </ModalDialog>
</template>
