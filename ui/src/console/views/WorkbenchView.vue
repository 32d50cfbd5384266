<script setup lang="ts">
// The inbox with its side column.
import { computed } from 'vue'
import InboxPage from '../../inbox/InboxPage.vue'
import SideColumn from '../../inbox/SideColumn.vue'
import { t } from '../../inbox/words'
import WhatNext from '../../kit/WhatNext.vue'
import { useListViews } from '../../list/views'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'

const workbench = useWorkbench()
const session = useSession()
const views = useListViews()
const overdue = computed(() => views.value.find((view) => view.id === 'overdue'))
</script>

<template>
  <div class="fill">
    <div class="fill-main">
      <InboxPage :title="t('nav.workbench')" about="workbench" :groups="workbench.groups" :empty="t('inbox.empty')">
        <template #empty><WhatNext matters /></template>
        <p v-if="session.runsDesk && overdue?.count" class="row overdue noprint">
          <span>{{ t('inbox.overdue', { n: overdue.count }) }}</span>
          <RouterLink class="btn small" :to="overdue.to">{{ t('inbox.urge') }}</RouterLink>
        </p>
      </InboxPage>
    </div>
    <SideColumn />
  </div>
</template>

<style scoped>
.overdue { padding: 10px 0; font-size: 14px; }
</style>
