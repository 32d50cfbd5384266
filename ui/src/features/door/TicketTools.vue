<script setup lang="ts">
// The buttons of the view of hotline tickets: one set for each hotline that is connected. Without any, files come by hand.
import { computed } from 'vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import HotlineButtons from './HotlineButtons.vue'
import TicketUpload from './TicketUpload.vue'

const emit = defineEmits<{ done: [] }>()
const { data, problem } = useResource(() => api.get('/systems'))
const hotlines = computed(() => (data.value?.items ?? [])
  .filter((s) => s.settings.source === 'hotline' && s.settings.may.includes('tickets') && ['active', 'unapproved'].includes(s.state)))
</script>

<template>
  <span v-if="problem" class="red small" role="alert">{{ problem }}</span>
  <TicketUpload v-else-if="data && !hotlines.length" @imported="emit('done')" />
  <HotlineButtons v-for="s in hotlines" :key="s.id" :system="s" :named="hotlines.length > 1" @imported="emit('done')" />
</template>
