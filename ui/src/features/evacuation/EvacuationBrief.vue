<script setup lang="ts">
// Who is still there, for whoever takes over a response or ends it. The names are read from the lists, and copied nowhere.
import { useEvacuations } from './desk'
import StillThere from './StillThere.vue'

const props = defineProps<{ record: string }>()
const { data, problem } = useEvacuations(props)
</script>

<template>
  <StillThere v-if="data?.items.length" :lists="data.items" :calls="data.calls" />
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
</template>
