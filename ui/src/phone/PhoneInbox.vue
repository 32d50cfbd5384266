<script setup lang="ts">
// The inbox as cards. Until `whole`, only the first few are drawn.
import { computed } from 'vue'
import { PutOffDialog, RowDialog, useRowDialogs } from '../inbox/dialogs'
import { putOff } from '../inbox/putoff'
import { isMatter, nameOf, putOffGroup, type InboxRow } from '../inbox/rows'
import { t } from '../inbox/words'
import { useTask } from '../shared/resource'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import PutOffLink from './PutOffLink.vue'
import TaskCard from './TaskCard.vue'
import TaskRow from './TaskRow.vue'

defineProps<{ whole: boolean }>()
const workbench = useWorkbench()
const leads = useSession().has('leader')
const { openKey, opened, puttingOff } = useRowDialogs()
const { problem, run } = useTask()
/** Rounds have a section of their own. */
const groups = computed(() => workbench.groups.map((g) => {
  const rows = g.rows.filter((row) => row.source !== 'rounds')
  return { ...g, rows, count: g.count - (g.rows.length - rows.length) }
}).filter((g) => g.rows.length))
const shelf = computed(() => workbench.inbox?.groups.find((g) => g.id === putOffGroup))
const isCard = (row: InboxRow) => isMatter(row) && !row.page && row.group !== 'approve'
const bringBack = (row: InboxRow) => run(() => putOff([row]))
</script>

<template>
  <p v-for="text in workbench.inbox?.problems" :key="text" class="note" role="alert">▲ {{ text }}</p>
  <section v-if="workbench.inbox && !groups.length" class="queue">
    <h1>{{ leads ? t('inbox.approvals') : t('inbox.allGroups') }}</h1>
    <p class="card soft none">{{ t('phone.nothing') }}</p>
  </section>
  <section v-for="g in whole ? groups : groups.slice(0, 1)" :key="g.id" class="queue">
    <h1>{{ g.title }} <span class="num soft">{{ g.count }}</span></h1>
    <template v-for="row in whole ? g.rows : g.rows.slice(0, 3)" :key="row.key">
      <TaskCard v-if="row.record && isCard(row)" :row="row.record" :task="row" mine>
        <PutOffLink :row="row" @click="puttingOff = [row]" />
      </TaskCard>
      <TaskRow v-else :row="row" @open="openKey = row.key"><PutOffLink :row="row" @click="puttingOff = [row]" /></TaskRow>
    </template>
    <button v-if="g.count > g.rows.length && !workbench.expanded.includes(g.id)" type="button" class="btn" @click="workbench.expand(g.id)">
      {{ t('inbox.expand', { n: g.count - g.rows.length }) }}
    </button>
  </section>
  <details v-if="whole && shelf" class="card shelf">
    <summary>{{ t('inbox.shelf', { n: shelf.count }) }} <span class="soft small">{{ t('inbox.clockRuns') }}</span></summary>
    <p v-for="row in shelf.rows" :key="row.key" class="row">
      <span class="grow wrap">{{ nameOf(row) }} <small class="soft">{{ t('inbox.returns', { day: row.until!.slice(5) }) }}</small></span>
      <button type="button" class="btn" @click="bringBack(row)">{{ t('inbox.bringBack') }}</button>
    </p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </details>
  <RowDialog v-if="opened" :row="opened" @close="openKey = ''" />
  <PutOffDialog v-if="puttingOff.length" :rows="puttingOff" @close="puttingOff = []" @done="puttingOff = []" />
</template>

<style scoped>
h1 { margin: 6px 0 8px; font-size: 1.125rem; }
.shelf summary { padding: 8px 0; }
.none { padding: 22px; text-align: center; }
</style>
