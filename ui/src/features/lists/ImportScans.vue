<script setup lang="ts">
// The scans that a list names in its column of attachments come beside it, as
// one ZIP.
import { computed } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import type { Import } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ job: Import; busy: boolean }>()
const emit = defineEmits<{ pick: [files: File[]] }>()
const named = computed(() => props.job.columns.some((c) => c.field === 'files'))
</script>

<template>
  <section v-if="named" class="scans" :aria-label="t('import.scans')">
    <p class="row">
      <FilePick accept=".zip" :disabled="busy" :text="t('import.scans')" @pick="emit('pick', $event)" />
      <span v-if="job.files">{{ t('import.scansUsed', { n: job.files.used, all: job.files.count }) }}</span>
      <span v-else class="soft">{{ t('import.scansHint') }}</span>
    </p>
    <p v-if="job.files?.unused?.length" class="note">{{ t('import.scansUnused') }}{{ job.files.unused.join(t('mark.and')) }}</p>
  </section>
</template>

<style scoped>
.scans { display: grid; gap: 8px; }
</style>
