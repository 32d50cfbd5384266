<script setup lang="ts">
// What can be done with the selected matters together, and afterwards what
// was done, what was refused and why, and the way back.
import { computed, ref, shallowRef, watch } from 'vue'
import MenuButton from '../kit/MenuButton.vue'
import { serverNow } from '../shared/live'
import { lazy } from '../shared/pending'
import { useTask } from '../shared/resource'
import type { StepBody } from '../shared/step'
import type { Action, RecordView } from '../shared/types'
import { alike, loadAll, mostTogether, sharedSteps, takeAll, undoAll, wordingsOf, type Outcome, type Worded } from './bulk'
import { t } from './words'

// The dialog brings every kind of field with it; pages with lists open without.
const StepDialog = lazy(() => import('../forms/StepDialog.vue'))
const BulkWordings = lazy(() => import('./BulkWordings.vue'))
const MergeMany = lazy(() => import('./MergeMany.vue'))
/** With `up` the bar stands at the foot of its page, and its menu opens upwards. */
defineProps<{ up?: boolean }>()
const selected = defineModel<string[]>({ required: true })
const emit = defineEmits<{ done: [] }>()
const records = ref<RecordView[]>([])
const action = ref<Action | null>(null)
const title = ref('')
const outcomes = ref<Outcome[]>([])
const { busy, problem, run } = useTask()
const frequent = 4
const demand = ref('')
const tooMany = computed(() => selected.value.length > mostTogether)

const steps = computed(() => sharedSteps(records.value))
const done = computed(() => outcomes.value.filter((o) => o.after && !o.why))
const refused = computed(() => outcomes.value.filter((o) => o.why))
const bare = computed(() => done.value.filter((o) => o.bare))
const undoSeconds = computed(() => Math.ceil((Math.min(...done.value.map((o) => o.after?.undo?.until ?? 0)) - serverNow.value) / 1000))
/** What one of them says is not said for all. */
const blank = (r: RecordView): RecordView => ({ ...r, fields: {}, documents: [], wording: undefined })
const dialog = ref<{ inputs: StepBody['inputs'] }>()
const wordings = shallowRef<Worded[]>([])
const model = computed(() => records.value.find((r) => r.actions.some((a) => a === action.value)))

let turn = 0
watch(selected, async (ids) => {
  const mine = ++turn
  if (ids.length) outcomes.value = []
  const known = new Map(records.value.map((r) => [r.id, r]))
  try {
    const missing = await loadAll((tooMany.value ? [] : ids).filter((id) => !known.has(id)))
    if (mine !== turn) return
    for (const r of missing) known.set(r.id, r)
    records.value = ids.flatMap((id) => known.get(id) ?? [])
    problem.value = ''
  } catch {
    if (mine === turn) problem.value = t('bulk.unread')
  }
}, { immediate: true })

/** mergeable are the chosen ones that can become one. */
const mergeInto = (r: RecordView) => r.actions.find((a) => a.effect === 'merge_into' && a.allowed)
const mergeable = computed(() => records.value.filter((r) => mergeInto(r) && r.kind === records.value[0].kind))
const merging = ref(false)
function merge(main: RecordView, reason: string) {
  const step = mergeInto(main)!
  const children = mergeable.value.filter((r) => r.id !== main.id)
  merging.value = false
  title.value = step.title
  void run(async () => {
    // One after the other: each changes the matter that goes on.
    const all: Outcome[] = []
    for (const r of children) all.push(...await takeAll([r], step.step, { fields: {}, inputs: { record: main.id, reason }, note: '' }))
    outcomes.value = all
    records.value = []
    selected.value = []
    emit('done')
  })
}

/** Whether the chosen step is for this matter too. */
const takes = (r: RecordView) => r.kind === model.value!.kind || r.actions.some((a) => alike(r, a) === alike(model.value!, action.value!))
/** Urging asks for nothing but the words that the bar offers a line for, so it needs no dialog. */
function begin(step: Action) {
  action.value = step
  wordings.value = wordingsOf(records.value.filter(takes), step.step, () => dialog.value?.inputs ?? {})
  if (step.effect !== 'urge') return
  take({ fields: {}, inputs: {}, note: demand.value })
  demand.value = ''
}
function take(body: StepBody) {
  const step = action.value!
  const all = records.value.filter(takes)
  const others = records.value.filter((r) => !takes(r)).map((record) => ({ record, why: t('bulk.otherKind') }))
  action.value = null
  title.value = step.title
  void run(async () => {
    outcomes.value = [...await takeAll(all, step.step, body, wordings.value), ...others]
    records.value = []
    selected.value = []
    emit('done')
  })
}
const undo = () => run(async () => {
  outcomes.value = (await undoAll(done.value)).filter((o) => o.why)
  emit('done')
})
</script>

<template>
  <section v-if="selected.length || outcomes.length || busy" class="bulk noprint" :aria-label="t('bulk.title')" :aria-busy="busy">
    <div v-if="selected.length" class="row">
      <b>{{ t('bulk.count', { n: selected.length }) }}</b>
      <span v-if="tooMany" class="amber small">▲ {{ t('bulk.most', { n: mostTogether }) }}</span>
      <template v-else-if="records.length === selected.length">
        <button
          v-for="s in steps.slice(0, frequent)" :key="`${s.action.step}${s.action.title}`" type="button" class="btn small"
          :disabled="busy" @click="begin(s.action)"
        >
          {{ s.action.title }} <span class="num">{{ s.possible }}</span>
        </button>
        <MenuButton v-if="steps.length > frequent" :text="t('common.more')" :up="up" side="left" plain>
          <button v-for="s in steps.slice(frequent)" :key="`${s.action.step}${s.action.title}`" type="button" @click="begin(s.action)">
            {{ s.action.title }} {{ s.possible }}
          </button>
        </MenuButton>
        <button v-if="mergeable.length > 1" type="button" class="btn small" :disabled="busy" @click="merging = true">
          {{ t('merge.one') }} <span class="num">{{ mergeable.length }}</span>
        </button>
        <span v-if="steps.some((s) => s.action.effect === 'urge')" class="field demand">
          <input v-model="demand" maxlength="500" :aria-label="t('figure.demand')" :placeholder="t('figure.demand')">
        </span>
      </template>
      <span class="grow" />
      <button type="button" class="btn small link" @click="selected = []">{{ t('bulk.none') }}</button>
    </div>
    <div v-if="outcomes.length" role="status">
      <p v-if="done.length" class="row">
        <span class="green">✓ {{ t('bulk.done', { what: title, n: done.length }) }}</span>
        <button v-if="undoSeconds > 0" type="button" class="btn small" :disabled="busy" @click="undo">{{ t('undo.take') }}</button>
        <span v-if="undoSeconds > 0" class="soft small">{{ t('undo.left', { n: undoSeconds }) }}</span>
        <span class="grow" />
        <button type="button" class="btn small link" @click="outcomes = []">{{ t('bulk.close') }}</button>
      </p>
      <template v-if="bare.length">
        <p class="amber">▲ {{ t('wentBare', { n: bare.length }) }}</p>
        <ul>
          <li v-for="{ record } in bare" :key="record.id">
            <RouterLink :to="`/r/${record.id}`">{{ record.title || record.heading }}</RouterLink>
          </li>
        </ul>
      </template>
      <template v-if="refused.length">
        <p class="red">● {{ t('bulk.refused', { n: refused.length }) }}</p>
        <ul>
          <li v-for="o in refused" :key="o.record.id">
            <RouterLink :to="`/r/${o.record.id}`">{{ o.record.title || o.record.heading }}</RouterLink>: {{ o.why }}
          </li>
        </ul>
      </template>
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <MergeMany v-if="merging && mergeable.length > 1" :records="mergeable" @merge="merge" @close="merging = false" />
    <StepDialog
      v-if="action && model" ref="dialog" :record="blank(model)" :action="action" :alike="records.length"
      @said="take" @close="action = null"
    >
      <BulkWordings v-if="wordings.length" :all="wordings" />
    </StepDialog>
  </section>
</template>

<style scoped>
.bulk {
  position: sticky; top: var(--frame-top, 0); z-index: 3; display: grid; gap: 6px; padding: 8px 10px; margin-bottom: 6px;
  border: 1px solid var(--brand); border-radius: 6px; background: var(--brand-pale);
}
.bulk .demand input { width: 180px; padding: 1px 8px; font-size: 13px; }
ul { max-height: 20vh; padding-left: 20px; overflow: auto; }
</style>
