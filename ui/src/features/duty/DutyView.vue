<script setup lang="ts">
// The desk's one page: what is going on, and the log below it. The form of the handover lists what is going on itself,
// so it takes the place of the board while it is open. The address says what is open.
import { computed, useTemplateRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import PageHead from '../../kit/PageHead.vue'
import PrintButton from '../../kit/PrintButton.vue'
import { later } from '../../shared/later'
import { useSession } from '../../shared/stores/session'
import LogPanel from './LogPanel.vue'
import NowBoard from './NowBoard.vue'
import ShiftChange from './ShiftChange.vue'
import { t } from './words'

const TimelinePanel = later(() => import('./TimelinePanel.vue'))
const route = useRoute()
const session = useSession()
const handing = computed(() => route.name === 'duty')
const wholeLog = computed(() => route.name === 'duty/timeline')
const log = useTemplateRef('log')
watch([wholeLog, log], () => { if (wholeLog.value) log.value?.scrollIntoView() })
</script>

<template>
  <PageHead :hint="handing ? undefined : t('now.hint')">
    <template v-if="session.runsDesk">
      <PrintButton href="/api/v1/duty/outage" word="/api/v1/duty/outage/docx" :text="t('duty.sheet')" :title="t('duty.sheetWhy')" />
      <RouterLink v-if="!handing" class="btn main" to="/duty">{{ t('duty.handover') }}</RouterLink>
    </template>
  </PageHead>
  <ShiftChange v-if="handing" />
  <NowBoard v-else :href="(id) => `/app/r/${id}`" />
  <div v-if="session.runsDesk" ref="log" class="pile log">
    <LogPanel />
    <div v-if="wholeLog"><TimelinePanel /></div>
    <p v-else><RouterLink class="btn" to="/duty/timeline">{{ t('night.title') }}</RouterLink></p>
  </div>
</template>

<style scoped>
.log { margin-top: var(--gap); scroll-margin-top: 56px; }
</style>
