<script setup lang="ts">
// The scans that a list names in its column of attachments come beside it, as
// one ZIP.
import { computed } from 'vue'
import FilePick from '../FilePick.vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import type { Import } from '../../shared/types'
import { t } from './words'

// The upload runs as a task of the page, so that it cannot overlap with a trial of the rows.
const props = defineProps<{ job: Import; busy: boolean; run: (task: () => Promise<void>) => unknown; refresh: () => Promise<void> }>()
const named = computed(() => props.job.columns.some((c) => c.field === 'files'))
const { busy: sending, problem, run: send } = useTask()
const bring = ([f]: File[]) => props.run(async () => {
  await send(() => api.put('/imports/{id}/files', { path: { id: props.job.id }, file: { data: f, type: 'application/zip' } }))
  await props.refresh()
})
</script>

<template>
  <section v-if="named" class="scans" :aria-label="t('import.scans')">
    <p class="row">
      <FilePick accept=".zip" :disabled="busy" :text="t('import.scans')" @pick="bring" />
      <span v-if="sending" class="soft" role="status">{{ t('trial.working') }}</span>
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
