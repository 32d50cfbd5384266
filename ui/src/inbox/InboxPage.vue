<script setup lang="ts">
// The main column of the workbench and of a leader's approvals: the head, the table, and the rows that were put off.
import { computed, ref, useTemplateRef, watch } from 'vue'
import EmptyState from '../kit/EmptyState.vue'
import LoadState from '../kit/LoadState.vue'
import MenuButton from '../kit/MenuButton.vue'
import PageHead from '../kit/PageHead.vue'
import PrintButton from '../kit/PrintButton.vue'
import { later } from '../shared/later'
import { useWorkbench } from '../shared/stores/workbench'
import InboxTable from './InboxTable.vue'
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

const table = useTemplateRef('table')
const selected = ref<string[]>([])
const chosen = computed(() => rows.value.filter((row) => selected.value.includes(row.key)))
const postponable = computed(() => chosen.value.filter((row) => !row.pinned).map((row) => row.key))
/** The bulk bar reads its matters again whenever this list changes, so it changes only with the selection. */
const matters = ref<string[]>([])
watch(() => chosen.value.filter(isMatter).map((row) => row.key).join(), (ids) => { matters.value = ids ? ids.split(',') : [] })
const several = ref(false) // The bulk bar is loaded with the first selection.
watch(matters, () => { several.value = true })
</script>

<template>
  <PageHead :title="title" :about="about">
    <template v-if="workbench.inbox" #beside><span class="soft small total">{{ t('inbox.total', { n: total }) }}</span></template>
    <button v-if="postponable.length" type="button" class="btn noprint" @click="table?.putOff(postponable)">
      {{ t('inbox.putOffChosen', { n: postponable.length }) }}
    </button>
    <MenuButton v-if="groups.length > 1" :text="filter?.title ?? t('inbox.filter')">
      <button type="button" @click="only = ''">{{ t('inbox.allGroups') }}</button>
      <button v-for="g in groups" :key="g.id" type="button" @click="only = g.id">{{ g.title }} {{ g.count }}</button>
    </MenuButton>
    <PrintButton v-if="rows.length" />
  </PageHead>
  <LoadState v-if="!workbench.inbox" :problem="workbench.problem" :rows="8" @retry="workbench.load" />
  <template v-else>
    <p v-for="problem in workbench.inbox.problems" :key="problem" class="note" role="alert">▲ {{ problem }}</p>
    <div class="fill-rest">
      <InboxTable ref="table" :key="filter?.id" v-model:selected="selected" class="queue" :label="title" :groups="shown">
        <EmptyState :text="`✓ ${empty}`" />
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
