<script setup lang="ts">
// The brief of all work, the analysis of one kind, the week of a grid, or any figure by itself.
import { computed, ref } from 'vue'
import TabBar from '../../kit/TabBar.vue'
import { say } from '../../shared/i18n'
import { chosen } from '../../shared/place'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import AnalysisReport from './AnalysisReport.vue'
import { provideBehind } from '../../shared/behind'
import BriefView from './BriefView.vue'
import OneFigure from './OneFigure.vue'
import RowsDialog from '../../shared/RowsDialog.vue'
import { t } from './words'

const reference = useReference()
const { has, owns } = useSession()
const centre = has('duty_officer', 'leader', 'county_officer')
const own = [
  ...(has('justice_officer') ? ['mediation', 'legal_aid'] : []),
  ...(has('petition_officer') ? ['petition'] : []), ...(has('grid_member', 'village_cadre') ? ['digest'] : []),
]
const hidden = ['legal_aid', ...(owns('duty_officer', 'leader', 'county_officer') ? [] : ['digest'])]
const behind = provideBehind('analysis')
const tab = chosen('analysis', centre ? 'brief' : own[0])
const tabs = computed(() => [
  { id: 'brief', text: t('brief.all') },
  ...['event', 'mediation', 'petition', 'hazard', 'legal_aid'].map((id) => ({ id, text: say(reference.kind(id)?.title) })),
  { id: 'digest', text: t('digest') },
  { id: 'figures', text: t('figures') },
].filter(({ id }) => (centre && !hidden.includes(id)) || own.includes(id)))
// Matters may have been supervised in the list behind a figure.
const changes = ref(0)
function closed() {
  behind.value = null
  changes.value++
}
</script>

<template>
  <div class="pile">
    <TabBar v-if="tabs.length > 1" v-model="tab" :tabs="tabs" :label="t('form.kind')" />
    <BriefView v-if="tab === 'brief'" :changes="changes" />
    <OneFigure v-else-if="tab === 'figures'" />
    <AnalysisReport v-else :key="tab" :kind="tab === 'digest' ? '' : tab" :makes-tasks="centre" />
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="closed" />
</template>
