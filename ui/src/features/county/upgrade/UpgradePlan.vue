<script setup lang="ts">
// Which of the county's boxes is upgraded first, when the others follow, and how far each is.
import { computed, ref } from 'vue'
import ChoiceSelect from '../../../kit/ChoiceSelect.vue'
import DataTable from '../../../kit/DataTable.vue'
import type { Column } from '../../../kit/table'
import type { components } from '../../../shared/schema'
import { t } from './words'

type Schemas = components['schemas']
type Box = Schemas['UpgradeBox']

const props = defineProps<{ upgrade: Schemas['Upgrade']; busy: boolean }>()
const emit = defineEmits<{ start: [plan: Schemas['UpgradePlan']]; stop: [] }>()

const atOnce = -1
const first = ref(props.upgrade.plan?.first ?? '')
const hour = ref(props.upgrade.plan ? (props.upgrade.plan.hour ?? atOnce) : 3)
const start = () => emit('start', { first: first.value, hour: hour.value === atOnce ? undefined : hour.value })

/** The stages, with those first that need somebody. */
const stages = ['stopped', 'by_hand', 'away', 'installing', 'receiving', 'ready', 'unknown', 'done'] as const
const stageOf = (box: Box) => stages.find((stage) => stage === box.stage) ?? 'unknown'
const tones: Record<string, string> = { stopped: 'red', by_hand: 'amber', away: 'amber', done: 'green' }
const isFirst = (box: Box) => box.origin === props.upgrade.plan?.first
const rank = (box: Box) => (isFirst(box) ? -1 : stages.indexOf(stageOf(box)))
const rows = computed(() => [...props.upgrade.boxes].sort((a, b) => rank(a) - rank(b)))
const finished = computed(() => props.upgrade.boxes.every((box) => box.stage === 'done'))
const columns = computed<Column<Box>[]>(() => [
  { id: 'name', title: t('upgrade.box'), text: (box) => (isFirst(box) ? t('upgrade.goesFirst', { name: box.name }) : box.name) },
  { id: 'running', title: t('upgrade.version'), text: (box) => box.running },
  { id: 'stage', title: t('upgrade.progress') },
  { id: 'message', title: t('upgrade.message'), text: (box) => box.message },
])
const originOf = (box: Box) => box.origin
const boxes = computed(() => props.upgrade.boxes.map((box) => ({ value: box.origin, text: box.name })))
</script>

<template>
  <form v-if="!upgrade.plan || !finished" class="row plan" @submit.prevent="start">
    <label for="upgrade-first">{{ t('upgrade.first') }}</label>
    <ChoiceSelect id="upgrade-first" v-model="first" class="choice" complete required :choices="boxes" />
    <label for="upgrade-hour">{{ t('upgrade.others') }}</label>
    <select id="upgrade-hour" v-model="hour" class="input choice">
      <option :value="atOnce">{{ t('upgrade.atOnce') }}</option>
      <option v-for="n in 24" :key="n" :value="n - 1">{{ t('upgrade.atHour', { hour: n - 1 }) }}</option>
    </select>
    <button type="submit" class="btn" :class="{ main: !upgrade.plan }" :disabled="busy || !first">
      {{ t(upgrade.plan ? 'upgrade.again' : 'upgrade.start') }}
    </button>
    <button v-if="upgrade.plan" type="button" class="btn" :disabled="busy" @click="emit('stop')">{{ t('upgrade.stop') }}</button>
  </form>
  <template v-if="upgrade.plan">
    <p aria-live="polite"><b :class="{ red: upgrade.halted, green: finished }">{{ upgrade.progress }}</b></p>
    <DataTable :label="t('upgrade.title')" :columns="columns" :rows="rows" :row-key="originOf">
      <template #stage="{ row }">
        <b :class="tones[row.stage]">{{ t(`upgrade.stage.${stageOf(row)}`, { percent: row.percent }) }}</b>
      </template>
    </DataTable>
  </template>
</template>

<style scoped>
.plan { flex-wrap: wrap; }
.choice { width: 220px; }
</style>
