<script setup lang="ts">
// Asks somebody who does not hold a matter why they need a full value. Choosing the reason shows it.
import ModalDialog from '../../kit/ModalDialog.vue'
import { t } from '../i18n'
import { useTask } from '../resource'
import { optionText, useReference } from '../stores/reference'

const props = defineProps<{ title: string; reveal: (reason: string) => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()
const reference = useReference()
const { busy, problem, run } = useTask()
const choose = (reason: string) => run(async () => {
  await props.reveal(reason)
  emit('close')
})
</script>

<template>
  <ModalDialog class="reveal" :title="title" @close="emit('close')">
    <div class="pile">
      <p class="note">{{ t('record.revealHint') }}</p>
      <div class="chips" role="group" :aria-label="t('record.reason')">
        <button
          v-for="o in reference.table('reveal_reason')" :key="o.code" type="button" class="btn" :disabled="busy" @click="choose(o.code)"
        >
          {{ optionText(o) }}
        </button>
      </div>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </div>
  </ModalDialog>
</template>
