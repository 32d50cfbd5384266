<script setup lang="ts">
// The month of a kind, the week of a grid, or any figure by itself.
import { computed } from 'vue'
import TabBar from '../../kit/TabBar.vue'
import { say } from '../../shared/i18n'
import { chosen } from '../../shared/place'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import AnalysisReport from './AnalysisReport.vue'
import { provideBehind } from '../../shared/behind'
import OneFigure from './OneFigure.vue'
import RowsDialog from '../../shared/RowsDialog.vue'
import { t } from './words'

const reference = useReference()
const centre = useSession().has('duty_officer', 'leader', 'county_officer')
const behind = provideBehind('analysis')
const tab = chosen('analysis', centre ? 'event' : 'digest')
const tabs = computed(() => [
  ...['event', 'mediation', 'petition', 'hazard'].map((id) => ({ id, text: say(reference.kind(id)?.title) })),
  { id: 'digest', text: t('digest') },
  { id: 'figures', text: t('figures') },
])
</script>

<template>
  <div class="pile">
    <TabBar v-if="centre" v-model="tab" :tabs="tabs" :label="t('form.kind')" />
    <OneFigure v-if="tab === 'figures'" />
    <AnalysisReport v-else :key="tab" :kind="tab === 'digest' ? '' : tab" />
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="behind = null" />
</template>
