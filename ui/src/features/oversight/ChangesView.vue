<script setup lang="ts">
// What a sole administrator did to logins, roles and passwords, for leaders on the console and the phone.
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { t } from './words'

const { data, problem, trace, load } = useResource(() => api.get('/account-changes'))
const { busy, problem: refused, run } = useTask()
const markRead = (count: number) => run(async () => {
  await api.put('/account-changes/read', { body: { count } })
  await Promise.all([load(), useWorkbench().load()])
})
</script>

<template>
  <section class="card pile">
    <LoadState v-if="!data" :problem="problem" :trace="trace" @retry="load" />
    <EmptyState v-else-if="!data.items.length" :text="t('changes.none')" />
    <template v-else>
      <p class="soft">{{ t('changes.hint') }}</p>
      <p v-if="data.unread">
        <button type="button" class="btn main" :disabled="busy" @click="markRead(data.items.length)">{{ t('changes.read') }}</button>
      </p>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      <ul class="changes">
        <li v-for="(change, i) in data.items" :key="data.items.length - i">
          <time class="soft num">{{ dateTime(change.at) }}</time>
          <b v-if="i < data.unread" class="amber">● {{ t('changes.new') }}</b>
          <b>{{ change.text }}</b>
          <span v-if="change.username">{{ change.name }}{{ t('mark.aside', { text: change.username }) }}</span>
          <span class="soft">{{ change.roles }}</span>
        </li>
      </ul>
    </template>
  </section>
</template>

<style scoped>
.changes { margin: 0; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 2px 12px; padding: 8px 0; border-top: 1px solid var(--line); }
</style>
