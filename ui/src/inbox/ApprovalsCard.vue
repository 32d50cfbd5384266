<script setup lang="ts">
// The emergencies whose units are on their way, and the first rows of a leader's approvals, on the overview.
import { computed } from 'vue'
import { useWorkbench } from '../shared/stores/workbench'
import InboxTable from './InboxTable.vue'
import { t } from './words'

const most = 5
const workbench = useWorkbench()
const sent = computed(() => workbench.groups.find((g) => g.id === 'sent'))
const first = computed(() => {
  const rows = workbench.approvalGroups.flatMap((g) => g.rows).slice(0, most)
  return [{ id: 'approve', title: t('inbox.approvals'), count: rows.length, rows }]
})
</script>

<template>
  <section v-if="sent" class="card sent noprint">
    <h2 class="red">● {{ sent.title }} <span class="num">{{ sent.count }}</span></h2>
    <InboxTable :label="sent.title" :groups="[sent]" brief />
  </section>
  <section v-if="workbench.approvals || workbench.inbox?.problems.length" class="card approvals noprint">
    <h2 class="row">
      <span class="grow">{{ t('inbox.approvals') }}</span>
      <RouterLink to="/approvals">{{ t('inbox.seeAll', { n: workbench.approvals }) }} ›</RouterLink>
    </h2>
    <p v-for="problem in workbench.inbox?.problems" :key="problem" class="note" role="alert">▲ {{ problem }}</p>
    <InboxTable :label="t('inbox.approvals')" :groups="first" brief />
  </section>
</template>

<style scoped>
.approvals, .sent { min-width: 0; }
h2 a { font-size: 14px; font-weight: 400; }
</style>
