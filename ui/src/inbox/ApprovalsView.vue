<script setup lang="ts">
// What waits for a leader, in full.
import { useWorkbench } from '../shared/stores/workbench'
import InboxPage from './InboxPage.vue'
import { t } from './words'

const workbench = useWorkbench()
</script>

<template>
  <div class="fill">
    <div class="fill-main">
      <InboxPage
        :title="t('inbox.approvals')" about="workbench#my-approvals" :groups="workbench.approvalGroups" :empty="t('inbox.noApprovals')"
      />
    </div>
  </div>
</template>
