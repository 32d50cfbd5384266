<script setup lang="ts">
// The request for erasure behind a row, with the buttons to agree to it or stop it.
import { computed } from 'vue'
import LoadState from '../kit/LoadState.vue'
import { api } from '../shared/api'
import ErasingNote from '../shared/ErasingNote.vue'
import { href } from '../shared/place'
import { useResource } from '../shared/resource'
import { useWorkbench } from '../shared/stores/workbench'
import { t } from './words'

const props = defineProps<{ id: string }>()
const workbench = useWorkbench()
const { data, problem, load } = useResource(() => api.get('/erasings'), [() => workbench.tick])
const request = computed(() => data.value?.items.find((e) => e.record.id === props.id))
</script>

<template>
  <LoadState v-if="!data" :problem="problem" :rows="2" @retry="load" />
  <div v-else-if="request" class="erasings">
    <ErasingNote :id="id" :erasing="request.erasing" @done="load(); workbench.load()" />
    <p v-if="request.erasing.may_stop"><a :href="href(`r/${id}`)">{{ request.record.number }} {{ t('inbox.open') }}</a></p>
  </div>
  <p v-else>{{ t('inbox.erasureOver') }}</p>
</template>

<style scoped>
.erasings { display: grid; gap: 10px; }
</style>
