<script setup lang="ts">
// The button for a ticket file that came by hand. Without a system it is the hotline's, connected or not.
import { ref } from 'vue'
import FilePick from '../../forms/FilePick.vue'
import { asFile, useTrial } from '../../forms/imports/trial'
import { api } from '../../shared/api'
import { ticketFiles } from './exchange'
import TicketImport from './TicketImport.vue'
import { t } from './words'

const props = defineProps<{ system?: string }>()
const emit = defineEmits<{ imported: [] }>()
const trial = useTrial()
const shown = ref('')

function upload([picked]: File[]) {
  const { query, file } = asFile(picked)
  shown.value = picked.name
  void trial.begin(() => (props.system
    ? api.post('/systems/{id}/tickets/trial', { path: { id: props.system }, query, file })
    : api.post('/imports', { query: { ...query, kind: 'tickets' }, file })))
}
function close() {
  shown.value = ''
  emit('imported')
}
</script>

<template>
  <FilePick :text="t('bringFile')" :accept="ticketFiles" :disabled="trial.busy.value" @pick="upload" />
  <TicketImport v-if="shown" :trial="trial" :title="`${t('bringFile')} · ${shown}`" @close="close" />
</template>
