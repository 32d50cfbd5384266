<script setup lang="ts">
import { computed } from 'vue'
import DataTable from '../../kit/DataTable.vue'
import type { Column } from '../../kit/table'
import { labelled, say } from '../../shared/i18n'
import StateTag from '../../shared/StateTag.vue'
import { useReference } from '../../shared/stores/reference'
import type { Shift } from '../../shared/types'
import { t } from './words'

defineProps<{ label: string; shifts: Shift[]; current?: (s: Shift) => boolean }>()
const reference = useReference()
const state = (id: string) => reference.kind('shift')?.states.find((s) => s.id === id)
const names = (s: Shift) => (s.staff ?? []).map((u) => u.name).join(t('mark.and'))
const needsPeople = (s: Shift) => s.state === 'planned' || s.state === 'on'
const columns = computed<Column<Shift>[]>(() => [
  { id: 'when', title: t('duty.when'), width: '32%' },
  { id: 'leader', title: t('bench.leader'), width: '18%' },
  { id: 'staff', title: t('bench.staff') },
  { id: 'state', title: t('list.state'), width: '14%' },
])
</script>

<template>
  <DataTable :label="label" :columns="columns" :rows="shifts" :row-key="(s) => s.id" :row-class="(s) => (current?.(s) ? 'current' : '')">
    <template #when="{ row: s }">
      <span class="row">
        <RouterLink :to="`/r/${s.id}`" class="num">{{ s.date }}</RouterLink>
        <span class="soft small">{{ reference.label('shift_slot', s.slot) }}</span>
        <b v-if="current?.(s)" class="blue small">● {{ t('duty.now') }}</b>
      </span>
    </template>
    <template #leader="{ row: s }">
      {{ s.leader?.name }} <b v-if="!s.leader && needsPeople(s)" class="amber">▲ {{ t('bench.uncovered') }}</b>
    </template>
    <template #staff="{ row: s }">
      <b v-if="!s.staff?.length && needsPeople(s)" class="amber">▲ {{ t('bench.uncovered') }}</b>
      {{ names(s) }} <span v-if="s.checked" class="soft small">✓ {{ s.checked }}</span>
      <span v-for="u in s.staff?.filter((person) => person.note)" :key="u.id" class="swap soft small">{{ labelled(u.name, u.note!) }}</span>
      <RouterLink v-if="s.swap" :to="`/r/${s.id}`" class="swap small">◆ {{ t('duty.swapAsked', { who: s.swap.with }) }}</RouterLink>
    </template>
    <template #state="{ row: s }"><StateTag :title="say(state(s.state)?.title) || s.state" :tone="state(s.state)?.tone ?? ''" /></template>
  </DataTable>
</template>

<style scoped>
.swap { display: block; }
:deep(.current td) { background: var(--brand-pale); }
</style>
