<script setup lang="ts">
// The main column of the workbench and of a leader's approvals: the head, the table, and the rows that were put off.
import { computed, ref, useTemplateRef, watch } from 'vue'
import EmptyState from '../kit/EmptyState.vue'
import LoadState from '../kit/LoadState.vue'
import MenuButton from '../kit/MenuButton.vue'
import PageHead from '../kit/PageHead.vue'
import PrintSheet from '../list/PrintSheet.vue'
import { download } from '../shared/api'
import { later } from '../shared/later'
import { useAfterPaint } from '../shared/paint'
import { useTask } from '../shared/resource'
import { useWorkbench } from '../shared/stores/workbench'
import InboxTable from './InboxTable.vue'
import { paperColumns } from './paper'
import { isMatter, putOffGroup, type InboxGroup } from './rows'
import { t } from './words'

const BulkBar = later(() => import('../list/BulkBar.vue'))
const props = defineProps<{ title: string; about: string; groups: InboxGroup[]; empty: string }>()
const workbench = useWorkbench()
const only = ref('')
const filter = computed(() => props.groups.find((g) => g.id === only.value))
const shown = computed(() => (filter.value ? [filter.value] : props.groups))
const rows = computed(() => shown.value.flatMap((g) => g.rows))
const total = computed(() => shown.value.reduce((n, g) => n + g.count, 0))
const shelf = computed(() => workbench.inbox?.groups.filter((g) => g.id === putOffGroup) ?? [])

/** More than a screen of rows would delay the answer to the click that opens this page. */
const painted = rows.value.length > 25 ? useAfterPaint() : ref(true)

const table = useTemplateRef('table')
const selected = ref<string[]>([])
const chosen = computed(() => rows.value.filter((row) => selected.value.includes(row.key)))
const postponable = computed(() => chosen.value.filter((row) => !row.pinned).map((row) => row.key))
/** The bulk bar reads its matters again whenever this list changes, so it changes only with the selection. */
const matters = ref<string[]>([])
watch(() => chosen.value.filter(isMatter).map((row) => row.key).join(), (ids) => { matters.value = ids ? ids.split(',') : [] })
const several = ref(false) // The bulk bar is loaded with the first selection.
watch(matters, () => { several.value = true })

const sheet = ref<{ print: () => void; busy: boolean }>()
const task = useTask()
const showAll = () => workbench.expand(...shown.value.filter((g) => g.count > g.rows.length).map((g) => g.id))
const exportable = (list: typeof rows.value) => list.filter((row) => isMatter(row) && row.source !== 'log').map((row) => row.key)
const exportMatters = () => task.run(async () => {
  if (!chosen.value.length) await showAll()
  if (!chosen.value.length && rows.value.length < total.value) throw new Error(t('inbox.exportTooLong'))
  const ids = exportable(chosen.value.length ? chosen.value : rows.value)
  if (ids.length) await download('/lists/export', { query: { filter: { open: 'true' } }, title: t('inbox.exportTitle'), ids })
})
</script>

<template>
  <PageHead class="noprint" :title="title" :about="about">
    <template v-if="workbench.inbox" #beside><span class="soft small total">{{ t('inbox.total', { n: total }) }}</span></template>
    <button v-if="postponable.length" type="button" class="btn noprint" @click="table?.putOff(postponable)">
      {{ t('inbox.putOffChosen', { n: postponable.length }) }}
    </button>
    <MenuButton v-if="groups.length > 1" :text="filter?.title ?? t('inbox.filter')">
      <button type="button" @click="only = ''">{{ t('inbox.allGroups') }}</button>
      <button v-for="g in groups" :key="g.id" type="button" @click="only = g.id">{{ g.title }} {{ g.count }}</button>
    </MenuButton>
    <button v-if="rows.length" type="button" class="btn" :disabled="sheet?.busy" @click="sheet?.print()">{{ t('record.print') }}</button>
    <button
      v-if="exportable(chosen.length ? chosen : rows).length" type="button" class="btn" :title="t('inbox.exportHint')"
      :disabled="task.busy.value" @click="exportMatters"
    >
      {{ t('inbox.export') }}
    </button>
  </PageHead>
  <LoadState v-if="!workbench.inbox" :problem="workbench.problem" :rows="8" @retry="workbench.load" />
  <template v-else-if="painted">
    <p v-for="problem in workbench.inbox.problems" :key="problem" class="note" role="alert">▲ {{ problem }}</p>
    <p v-if="task.problem.value" class="error" role="alert">{{ task.problem.value }}</p>
    <PrintSheet
      ref="sheet" :title="t('inbox.sheet', { n: total })" :columns="paperColumns(shown)" :rows="rows" :whole="rows.length === total"
      :prepare="showAll"
    />
    <div class="fill-rest noprint">
      <InboxTable ref="table" :key="filter?.id" v-model:selected="selected" class="queue" :label="title" :groups="shown">
        <EmptyState :text="`✓ ${empty}`"><slot name="empty" /></EmptyState>
      </InboxTable>
      <details v-if="shelf.length" class="shelf noprint">
        <summary>{{ t('inbox.shelf', { n: shelf[0].count }) }} <span class="soft small">{{ t('inbox.clockRuns') }}</span></summary>
        <InboxTable :label="shelf[0].title" :groups="shelf" />
      </details>
      <slot />
    </div>
    <BulkBar v-if="several" :model-value="matters" class="noprint" @update:model-value="selected = $event" @done="workbench.load" />
  </template>
</template>

<style scoped>
.shelf summary { padding: 10px 0 4px; cursor: pointer; }
</style>
