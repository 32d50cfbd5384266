<script setup lang="ts">
// The scans that a list names in its column of attachments come beside it, as
// one ZIP.
import { computed } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { Import } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ job: Import }>()
const emit = defineEmits<{ tried: [] }>()
const named = computed(() => props.job.columns.some((c) => c.field === 'files'))
const { busy, problem, run } = useTask()
const bring = ([f]: File[]) => run(async () => {
  try {
    await api.put('/imports/{id}/files', { path: { id: props.job.id }, file: { data: f, type: 'application/zip' } })
  } finally {
    emit('tried')
  }
})
</script>

<template>
  <section v-if="named" class="scans" :aria-label="t('import.scans')">
    <p class="row">
      <FilePick accept=".zip" :disabled="busy" :text="t('import.scans')" @pick="bring" />
      <span v-if="busy" class="soft" role="status">{{ t('import.working') }}</span>
      <span v-else-if="job.files">{{ t('import.scansUsed', { n: job.files.used, all: job.files.count }) }}</span>
      <span v-else class="soft">{{ t('import.scansHint') }}</span>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p v-if="job.files?.unused?.length" class="note">{{ t('import.scansUnused') }}{{ job.files.unused.join(t('mark.and')) }}</p>
  </section>
</template>

<style scoped>
.scans { display: grid; gap: 8px; }
</style>
