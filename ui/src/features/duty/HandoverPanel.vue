<script setup lang="ts">
// The handover: the words of who leaves, how the open matters add up, what runs, and what else the next shift must act on.
// The one who leaves signs, then the one who comes, each under their own name, at the desk or on a phone.
import { computed, ref } from 'vue'
import FeatureSlot from '../../kit/FeatureSlot.vue'
import PrintButton from '../../kit/PrintButton.vue'
import { api } from '../../shared/api'
import { useKept } from '../../shared/drafts'
import { dateTime } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import RowList from '../../shared/RowList.vue'
import { slots } from '../../shared/slots/situation'
import { levelLook } from '../../shared/state'
import { useBell } from '../../shared/stores/bell'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Alarm, Row, Shift } from '../../shared/types'
import ReliefForm from './ReliefForm.vue'
import SummaryLines from './SummaryLines.vue'
import { t, type Key } from './words'

const props = defineProps<{ shift: Shift; href: (id: string) => string; now: string }>()
const emit = defineEmits<{ done: []; taken: [] }>() // taken: this person is on duty now
const bell = useBell()
const reference = useReference()
const session = useSession()
const workbench = useWorkbench()
const summary = ref('')
const signed = useKept(`handover-${props.shift.id}`, summary)
const taken = ref<string[]>([])
const restTaken = ref(false)
const equipment = ref<boolean>() // in order, or not
const tried = ref(false)
const relieving = ref(false)
const { busy, problem: refused, run } = useTask()
const { data, problem, load } = useResource(
  () => api.get('/duty/shifts/{id}/handover', { path: { id: props.shift.id } }),
  [() => workbench.tick, () => props.shift.state],
)
const standing = computed(() => data.value?.alarms.filter((a) => a.state === 'raised' && a.reason !== 'relieved' && !a.recused) ?? [])
const mine = computed(() => !!props.shift.staff?.some((u) => u.id === session.session?.user.id))
const mayRelieve = computed(
  () => !(mine.value && props.shift.staff!.length === 1) && !!reference.kind('shift')?.steps.some((s) => s.id === 'relieve'),
)

const coming = computed(() => props.shift.state === 'handing_over')
const taking = computed(() => coming.value && !mine.value)
const among = (ids: string[] | undefined) => {
  const set = new Set(ids)
  return (r: Row) => set.has(r.id)
}
/** What runs is taken one by one, and all else together. What the first signature lacks comes first in both. */
const lists = computed(() => {
  const [runs, added] = [among(data.value?.running), among(data.value?.added)]
  const [open, log] = [data.value?.open ?? [], data.value?.log ?? []]
  const waiting = open.filter((r) => !runs(r))
  return {
    newlyRunning: [...open, ...log].filter((r) => runs(r) && added(r)),
    running: [...open, ...log].filter((r) => runs(r) && !added(r)),
    added: waiting.filter(added),
    waiting: waiting.filter((r) => !added(r)),
    log: log.filter((r) => !runs(r)),
  }
})
const running = computed(() => [...lists.value.newlyRunning, ...lists.value.running])
const left = computed(() => running.value.filter((r) => !taken.value.includes(r.id)).length)
const others = computed(() => [...lists.value.added, ...lists.value.waiting, ...lists.value.log].map((r) => r.id))
const few = 20 // rows that a list shows before it is unfolded; what has to be ticked is never folded
/** In a flood the emergencies that were signed over may be ticked together. Responses, cries and new ones never are. */
const emergencies = computed(() => lists.value.running.filter((r) => r.urgency === 'emergency' && !r.counts).map((r) => r.id))
const tickEmergencies = () => { taken.value = [...new Set([...taken.value, ...emergencies.value])] }
const tick = (ids?: string[]) => { taken.value = ids ?? [] }
const sections = computed(() => {
  const all: [Key, Row[]][] = [['duty.added', lists.value.added], ['duty.waiting', lists.value.waiting], ['duty.openLog', lists.value.log]]
  return all.filter(([, rows]) => rows.length)
})
const link = (r: Row) => props.href(r.id)

/** missing says what a signature still lacks, as soon as somebody tried. */
const missing = computed(() => {
  const toTake: [Key, boolean][] = [
    ['duty.left', left.value > 0],
    ['duty.needRest', others.value.length + (data.value?.rest ?? 0) > 0 && !restTaken.value],
    ['duty.needChecked', !equipment.value],
  ]
  const leaving: [Key, boolean][] = [['duty.needSummary', !summary.value.trim()], ['duty.needEquipment', equipment.value === undefined]]
  const lacks = coming.value ? toTake : leaving
  return lacks.filter(([, is]) => is).map(([key]) => t(key, { n: left.value }))
})
function signs() {
  tried.value = true
  return !missing.value.length
}

const step = (id: string, body: object) => run(async () => {
  await api.post('/records/{id}/steps/{step}', { path: { id: props.shift.id, step: id }, body })
  equipment.value = undefined // whoever signs next looks for themselves
  tried.value = false
  emit('done')
})
const acknowledge = (a: Alarm) => run(async () => {
  await bell.acknowledge(a)
  await load()
})
const goOn = () => step('go_on', {})
// The box counts what is handed on by itself; the two numbers only fill
// the places of the form.
async function handOver() {
  if (!signs()) return
  await step('hand_over', { fields: { summary: summary.value, equipment_ok: equipment.value, open_items: 0, open_alarms: 0 } })
  if (!refused.value) signed()
}
async function takeOver() {
  const items = [...running.value.map((r) => r.id), ...others.value]
  if (!signs()) return
  await step('take_over', { inputs: { equipment_ok: equipment.value, items } })
  if (refused.value) await load() // Something may have come in that the page does not show yet.
  else emit('taken')
}
function relieved() {
  relieving.value = false
  emit('taken')
}
</script>

<template>
  <section class="card handover">
    <div class="row">
      <h2 class="grow">
        {{ t('duty.handover') }}
        <span class="soft">{{ shift.date }} {{ reference.label('shift_slot', shift.slot) }}</span>
      </h2>
      <a :href="now">{{ t('now.title') }}</a>
      <PrintButton v-if="coming || shift.state === 'handed_over'" :href="`/api/v1/records/${shift.id}/papers/handover`" />
      <button v-if="mayRelieve && !relieving" type="button" class="btn danger" @click="relieving = true">{{ t('relief.title') }}</button>
    </div>
    <ReliefForm v-if="relieving" class="relieving" :shift="shift" @done="relieved" @close="relieving = false" />
    <p v-if="!data" class="soft" :aria-busy="!problem">
      {{ problem || t('common.loading') }}
      <button v-if="problem" type="button" class="btn" @click="load">{{ t('common.retry') }}</button>
    </p>
    <template v-else>
      <blockquote v-if="data.words" class="words" :class="{ coming }">
        <p class="wrap">{{ data.words.text }}</p>
        <footer class="soft small">{{ data.words.by }} <time>{{ dateTime(data.words.at) }}</time></footer>
      </blockquote>
      <template v-if="!coming">
        <p v-if="!data.may_sign" class="error">{{ data.why }}</p>
        <p v-else class="green">✓ {{ t('duty.maySign') }}</p>
      </template>
      <p v-for="a in standing.slice(0, few)" :key="a.id" class="row standing">
        <span class="red">{{ levelLook[a.level] }} {{ t(`alarm.level${a.level}` as Key) }} {{ bell.nameOf(a) }}</span>
        <span class="soft grow">
          {{ a.unit ? a.matter : a.place_name || a.organisation_name }}
          <time>{{ dateTime(a.raised_at) }}</time>
        </span>
        <button type="button" class="btn" :disabled="busy" @click="acknowledge(a)">{{ t('alarm.ack') }}</button>
      </p>
      <p v-if="standing.length > few" class="red">{{ t('duty.moreAlarms', { n: data.summary.alarms - few }) }}</p>
      <SummaryLines :summary="data.summary" />
      <div class="account">
        <p v-for="line in data.account" :key="line">{{ line }}</p>
      </div>

      <section v-if="lists.newlyRunning.length" class="new">
        <h3 class="red">{{ t('duty.newlyRunning') }} <span class="num">{{ lists.newlyRunning.length }}</span></h3>
        <RowList :rows="lists.newlyRunning" :selected="taking ? taken : undefined" :href="link" empty="" @update:selected="tick" />
      </section>
      <template v-if="lists.running.length || !running.length">
        <h3 :class="{ red: running.length }">{{ t('now.running') }} <span class="num">{{ lists.running.length }}</span></h3>
        <RowList
          :rows="lists.running" :selected="taking ? taken : undefined" :most="taking ? undefined : few" :href="link"
          :empty="t('now.quiet')" @update:selected="tick"
        />
      </template>
      <p v-if="taking && emergencies.length > few">
        <button type="button" class="btn" @click="tickEmergencies">{{ t('duty.tickEmergencies', { n: emergencies.length }) }}</button>
      </p>
      <FeatureSlot v-for="r in running.filter((x) => x.counts)" :key="r.id" at="response" :slots="slots" :context="{ record: r.id }" />
      <template v-for="[title, rows] in sections" :key="title">
        <h3>{{ t(title) }} <span class="num">{{ rows.length }}</span></h3>
        <RowList :rows="rows" :most="6" :href="link" empty="" />
      </template>
      <h3 v-if="data.rest">{{ t('duty.rest') }} <span class="num">{{ data.rest }}</span></h3>

      <div class="sign">
        <template v-if="shift.state === 'planned'">
          <p>{{ t('duty.planned') }}</p>
          <p><button type="button" class="btn main" :disabled="busy" @click="goOn">{{ t('duty.goOn') }}</button></p>
        </template>
        <p v-else-if="shift.state === 'on' && !mine" class="note">
          {{ t('duty.notYours', { who: (shift.staff ?? []).map((u) => `${u.name} ${u.phone ?? ''}`.trim()).join(t('mark.and')) }) }}
        </p>
        <template v-else-if="shift.state === 'on'">
          <div class="field">
            <label for="handover-summary">{{ t('duty.summary') }}</label>
            <textarea id="handover-summary" v-model="summary" rows="3" maxlength="4000" />
          </div>
          <div role="radiogroup" class="equipment" :aria-label="t('duty.equipment')">
            <label><input v-model="equipment" type="radio" name="equipment" :value="true"> {{ t('duty.equipment') }}</label>
            <label><input v-model="equipment" type="radio" name="equipment" :value="false"> {{ t('duty.faulty') }}</label>
          </div>
          <p>
            <button type="button" class="btn main" :disabled="!data.may_sign || busy" @click="handOver">{{ t('duty.sign') }}</button>
          </p>
        </template>
        <p v-else-if="coming && mine" class="note">{{ t('duty.signed') }}</p>
        <template v-else-if="coming">
          <label v-if="others.length || data.rest" class="others">
            <input v-model="restTaken" type="checkbox"> {{ t('duty.takeRest', { n: others.length, rest: data.rest }) }}
          </label>
          <label class="equipment"><input v-model="equipment" type="checkbox"> {{ t('duty.equipmentChecked') }}</label>
          <p class="row">
            <button type="button" class="btn main" :disabled="busy" @click="takeOver">{{ t('duty.takeOver') }}</button>
            <a :href="href(shift.id)">{{ t('duty.record') }}</a>
          </p>
        </template>
        <p v-else class="green">✓ {{ t('duty.bothSigned') }}</p>
        <p v-if="tried && missing.length" class="error" role="alert">{{ missing.join(t('duty.and')) }}</p>
        <p v-if="refused" class="error" role="alert">{{ refused }}</p>
      </div>
    </template>
  </section>
</template>

<style scoped>
.handover { display: grid; gap: 8px; }
.words { margin: 4px 0; padding: 12px 16px; border-left: 5px solid var(--brand); background: var(--brand-pale); }
.words.coming p { font-size: 22px; font-weight: 600; line-height: 1.45; }
.relieving { padding: 14px; border: 2px solid var(--red); border-radius: var(--radius); }
.account p:first-child { font-weight: 600; }
.account p:nth-child(2) { color: var(--soft); }
.new { padding: 8px 12px; border: 2px solid var(--red); border-radius: var(--radius); }
.sign { display: grid; gap: 8px; margin-top: 6px; padding-top: 12px; border-top: 1px solid var(--line); }
.sign label { display: flex; gap: 9px; align-items: center; min-height: 40px; cursor: pointer; }
.sign .field label { min-height: 0; }
.sign input { flex: none; width: 20px; height: 20px; }
@media (max-width: 640px) {
  h2.grow, .standing .red { flex-basis: 100%; }
}
</style>
