<script setup lang="ts">
// The attachments that a search could not look into, each with its reason.
import LoadState from '../kit/LoadState.vue'
import { api } from '../shared/api'
import { useResource } from '../shared/resource'
import { t } from './words'

const { data, problem, load } = useResource(() => api.get('/scans'))
</script>

<template>
  <LoadState v-if="!data" :problem="problem" :rows="2" @retry="load" />
  <ul v-else class="soft">
    <li v-for="(file, i) in data.unread" :key="i">
      <RouterLink :to="`/r/${file.record}`">{{ file.number }} {{ file.name }}</RouterLink>{{ t('mark.colon') }}{{ file.why }}
    </li>
    <li v-if="data.more_unread">{{ t('files.more', { n: data.unread.length }) }}</li>
  </ul>
</template>

<style scoped>
ul { max-height: 30vh; margin: 4px 0; overflow-y: auto; overflow-wrap: anywhere; }
</style>
