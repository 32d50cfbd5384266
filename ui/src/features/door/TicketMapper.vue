<script setup lang="ts">
// The administrator says from a sample what a system's columns and words mean. It begins with what the system sent last.
import { asFile, useTrial } from '../../forms/imports/trial'
import { api } from '../../shared/api'
import type { System } from './presets'
import TicketImport from './TicketImport.vue'
import { t } from './words'

const props = defineProps<{ system: System }>()
const emit = defineEmits<{ close: [] }>()
const trial = useTrial()
const sample = (picked: File) =>
  trial.begin(() => api.post('/systems/{id}/tickets/mapping', { path: { id: props.system.id }, ...asFile(picked) }))
void sample(new File([], ''))
</script>

<template>
  <TicketImport :trial="trial" :title="`${system.settings.name} · ${t('mapTickets')}`" :sample="sample" @close="emit('close')" />
</template>
