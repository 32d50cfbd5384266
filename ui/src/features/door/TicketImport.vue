<script setup lang="ts">
// The trial of a ticket file, in a dialog. It closes by itself once every row is in.
import { computed, watch } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import ImportCommit from '../../forms/imports/ImportCommit.vue'
import ImportTrial from '../../forms/imports/ImportTrial.vue'
import type { Trial } from '../../forms/imports/trial'
import { announce } from '../../forms/notice'
import ModalDialog from '../../kit/ModalDialog.vue'
import { ticketFiles } from './exchange'
import { t } from './words'

// With `sample`, the dialog only saves what is said of columns and words, and can take another sample.
const props = defineProps<{ trial: Trial; title: string; sample?: (picked: File) => unknown }>()
const emit = defineEmits<{ close: [] }>()
const { job, open, busy, problem } = props.trial
const result = computed(() => (job.value?.state === 'done' ? job.value.notes ?? [] : []))
watch(result, (lines) => {
  if (lines.length !== 1) return
  announce(lines[0])
  emit('close')
})
</script>

<template>
  <ModalDialog :title="title" widest @close="emit('close')">
    <div class="pile">
      <p v-if="sample" class="row">
        <FilePick :text="t('sampleUpload')" :accept="`${ticketFiles},.json`" :disabled="busy" @pick="([file]) => sample!(file)" />
        <span class="soft small">{{ t('sampleHint') }}</span>
      </p>
      <ImportTrial v-if="open" :trial="trial" />
      <p v-for="line in result" :key="line" class="note" role="status">{{ line }}</p>
      <p v-if="job?.state === 'failed'" class="error" role="alert">{{ job.errors[0]?.message }}</p>
    </div>
    <template #footer>
      <span v-if="problem" class="error grow" role="alert">{{ problem }}</span>
      <span v-else-if="busy" class="soft grow" role="status">{{ t('bringing') }}</span>
      <span v-else-if="open && !sample" class="soft small grow">{{ t('noUndo') }}</span>
      <button v-if="open" type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <ImportCommit v-if="open" :trial="trial" :label="sample && t('save')" />
    </template>
  </ModalDialog>
</template>

<style scoped src="./door.css" />
