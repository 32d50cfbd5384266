<script setup lang="ts">
// One matter: what it is, whose turn, how long still, what next.
import { computed, nextTick, ref, toRef } from 'vue'
import { useRoute } from 'vue-router'
import { api } from '../../shared/api'
import { t } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import { useRecord } from '../../shared/record'
import { useResource } from '../../shared/resource'
import type { Given, Values } from '../../shared/step'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Action, RecordView } from '../../shared/types'
import { offer } from '../../shared/here'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import RevealDialog from '../parts/RevealDialog.vue'
import StepDialog from '../../forms/StepDialog.vue'
import CasesPanel from '../../features/search/CasesPanel.vue'
import AdvicePanel from '../../features/cases/AdvicePanel.vue'
import ExampleLink from '../../features/cases/ExampleLink.vue'
import ReadersCard from '../../features/cases/ReadersCard.vue'
import CalloutsView from '../../features/callout/CalloutsView.vue'
import PublicCard from '../../features/window/PublicCard.vue'
import ReceiptCard from '../../features/window/ReceiptCard.vue'
import HandoffCard from '../../features/door/HandoffCard.vue'
import SensorCard from '../../features/door/SensorCard.vue'
import EndDialog from '../../features/responses/EndDialog.vue'
import DossierPanel from '../../features/papers/DossierPanel.vue'
import FactsPanel from '../record/FactsPanel.vue'
import FilesPanel from '../record/FilesPanel.vue'
import LinksPanel from '../record/LinksPanel.vue'
import NearPanel from '../../features/duty/NearPanel.vue'
import PapersPanel from '../../features/papers/PapersPanel.vue'
import RecordHead from '../record/RecordHead.vue'
import ReportPanel from '../../features/responses/ReportPanel.vue'
import IncidentPanel from '../../features/responses/IncidentPanel.vue'
import SamePanel from '../../features/search/SamePanel.vue'
import NearPlaces from '../../features/registers/NearPlaces.vue'
import UsesPanel from '../../features/registers/UsesPanel.vue'
import TimelinePanel from '../record/TimelinePanel.vue'

const route = useRoute()
const workbench = useWorkbench()
const session = useSession()
// While the page is left, the address is that of the next one already.
const id = computed((before?: string) => (route.params.id as string) ?? before ?? '')
const action = ref<Action | null>(null)
const r = useRecord(id, toRef(workbench, 'tick'), () => action.value?.step)
const {
  record, kind, facts, problem, gone, others, mainActions, moreActions, firstMove, mayAttach, revealed, title,
  progress, fileProblem,
} = r

// Hints only: without them the page is whole.
const { data: cases } = useResource(() => api.get('/records/{id}/cases', { path: { id: id.value } }), [id])

offer(
  () =>
    record.value && {
      title: record.value.title || record.value.heading,
      actions: record.value.actions,
      take: (a) => take(a),
      undo: record.value.undo && !action.value ? () => void r.undo() : undefined,
    },
)
const given = ref<Given>()
const revealing = ref('')

function take(a: Action, inputs?: Values) {
  given.value = { inputs }
  action.value = a
}
function close() {
  action.value = null
  // Focus goes back to the page, so that keys work at once.
  void nextTick(() => document.getElementById('page')?.focus({ preventScroll: true }))
}
function done(after: RecordView) {
  close()
  if (after.timeline) record.value = after
  void r.load()
}
const closed = computed(() => kind.value?.states.find((s) => s.id === record.value?.state)?.closed)
// What happens at a place, while somebody can still go there.
const sends = computed(
  () => session.runsDesk && kind.value?.family === 'event' && kind.value.fields.some((f) => f.type === 'point') && !closed.value,
)
/** talked: people asked one another about it, which stands first. */
const talked = computed(() => record.value?.timeline.some((e) => e.step === 'consult'))
const incident = computed(() => !!record.value?.response)
// People stand above, tasks and resources with the incident.
const counted = ['moved', 'trapped', 'injured', 'missing', 'dead', 'counted_at', 'counted_by']
const shownFacts = computed(
  () =>
    facts.value &&
    (incident.value ? { ...facts.value, groups: [], single: facts.value.single.filter((f) => !counted.includes(f.path)) } : facts.value),
)
/** ask opens the form of a step that has its place with the incident. */
function ask(step: string, values: Given['values'] = {}, inputs: Given['inputs'] = {}) {
  given.value = { values, inputs }
  action.value = record.value?.actions.find((a) => a.step === step) ?? null
}
const response = computed(() => ({ path: '/new/incident', query: { from: record.value?.id } }))
const fileAction = computed(() => record.value?.actions.find((a) => a.effect === 'document' && !a.document && a.allowed))
</script>

<template>
  <LoadState v-if="!record && !gone" :problem="problem" :rows="8" @retry="r.load" />
  <EmptyState v-else-if="!record" class="card" :text="problem"><RouterLink to="/records">{{ t('nav.records') }}</RouterLink></EmptyState>
  <article v-else class="record">
    <RecordHead
      :record="record"
      :others="others"
      :main="mainActions"
      :more="moreActions"
      :first="firstMove"
      @take="take"
      @undo="r.undo"
      @erasing="r.load"
    />
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div class="columns">
      <div class="stack">
        <ReportPanel
          v-if="record.response && (session.runsDesk || record.response.report.may_take)"
          :record="record"
          @done="r.load"
          @report="(next) => ask('report', {}, { kind: next })"
        />
        <IncidentPanel v-if="incident" :record="record" @done="r.load" @people="ask('people', { counted_at: Math.round(serverNow) })" />
        <CalloutsView
          v-if="session.runsDesk && (incident || record.urgency === 'emergency') && record.custodian === session.session?.box.organisation"
          :record="record.id" :village="record.village" :closed="closed"
        />
        <AdvicePanel v-if="talked" :record="record" @take="take" />
        <FactsPanel v-if="shownFacts" :facts="shownFacts" :revealed="revealed" @reveal="(p) => (revealing = p)" />
        <DossierPanel
          v-if="kind?.documents?.length" :record="record" :documents="kind.documents" :facts="facts?.documents ?? {}" :revealed="revealed"
          :may-file="!!fileAction" @file="(type, item) => take(fileAction!, { document: type, item })" @reveal="(p) => (revealing = p)"
        />
        <FilesPanel
          :record="record" :documents="kind?.documents ?? []" :may-attach="mayAttach" :progress="progress" :problem="fileProblem"
          @attach="r.attach" @lost="r.declareLost"
        />
      </div>
      <div class="stack">
        <NearPanel v-if="sends" :id="record.id">
          <RouterLink v-if="!incident" :to="response">{{ t('incident.start') }}</RouterLink>
        </NearPanel>
        <SensorCard v-if="record.kind === 'sensor' || record.fields.source?.v === 'iot'" :record="record" />
        <ReceiptCard :record="record" />
        <PublicCard :record="record" />
        <NearPlaces v-if="sends" :id="record.id" />
        <PapersPanel :record="record" :documents="kind?.documents ?? []" />
        <HandoffCard v-if="record.papers?.length && !session.isAdmin" :id="record.id" />
        <LinksPanel :record="record" />
        <UsesPanel v-if="kind?.family === 'register'" :id="record.id" />
        <SamePanel v-if="record.actions.some((a) => a.effect === 'merge_into')" :record="record" @done="r.load" />
        <ReadersCard :key="record.id" :record="record" />
        <TimelinePanel :entries="record.timeline.filter((e) => e.step !== 'opened')" :documents="kind?.documents ?? []" />
        <AdvicePanel v-if="!talked" :record="record" @take="take" />
        <ExampleLink :record="record" />
        <CasesPanel v-if="cases" :cases="cases.items" :guides="cases.guides" :library="cases.library" />
      </div>
    </div>
    <EndDialog v-if="action && incident && action.step === 'end'" :record="record" @done="done" @close="close" />
    <StepDialog v-else-if="action" :record="record" :action="action" :given="given" @done="done" @close="close" />
    <RevealDialog v-if="revealing" :title="title(revealing)" :reveal="(reason) => r.reveal(revealing, reason)" @close="revealing = ''" />
  </article>
</template>

<style scoped>
.record { display: grid; gap: var(--gap); }
.columns {
  display: grid; grid-template-columns: minmax(0, 1.35fr) minmax(320px, 1fr); gap: var(--gap);
  align-items: start; overflow-wrap: anywhere;
}
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
@media (max-width: 1100px) {
  .columns { grid-template-columns: minmax(0, 1fr); }
}
</style>
