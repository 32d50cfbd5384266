<script setup lang="ts">
// A matter on the phone: one next step, whom to call, the conversation, and a box whose messages go through the outbox.
import { computed, onMounted, ref, toRef, watch } from 'vue'
import { answerStep } from '../shared/conversation/answer'
import ActionButton from '../forms/ActionButton.vue'
import { slots as stepSlots } from '../forms/stepslots'
import TaskEntries from '../forms/TaskEntries.vue'
import { useSteps } from '../forms/useSteps'
import FeatureSlot from '../kit/FeatureSlot.vue'
import FoldCard from '../kit/FoldCard.vue'
import MenuButton from '../kit/MenuButton.vue'
import { collect } from '../kit/slots'
import AddressedNote from '../shared/AddressedNote.vue'
import BadgeTag from '../shared/BadgeTag.vue'
import ClockTag from '../shared/ClockTag.vue'
import AddValue from '../shared/conversation/AddValue.vue'
import BlockedStep from '../shared/conversation/BlockedStep.vue'
import { arrange, givesFeedback } from '../shared/conversation/buttons'
import { provideCorrections } from '../shared/conversation/corrections'
import CorrectValue from '../shared/conversation/CorrectValue.vue'
import { conversationOf } from '../shared/conversation/history'
import HistoryEntry from '../shared/conversation/HistoryEntry.vue'
import MatterNotices from '../shared/conversation/MatterNotices.vue'
import MatterPeople from '../shared/conversation/MatterPeople.vue'
import MessageBox, { type Send } from '../shared/conversation/MessageBox.vue'
import { knownPhrases, loadPhrases } from '../shared/conversation/phrases'
import ProgressBar from '../shared/conversation/ProgressBar.vue'
import RevealDialog from '../shared/conversation/RevealDialog.vue'
import { t } from '../shared/conversation/words'
import { stepParcel } from '../shared/deliver'
import FactList from '../shared/FactList.vue'
import { keptMatters } from '../shared/offline/along'
import { recall, remember } from '../shared/offline/kept'
import { asItWillBe, hasWay, offersCall, placeOf } from '../shared/offline/matter'
import OutboxList from '../shared/offline/OutboxList.vue'
import { deliver, post } from '../shared/offline/post'
import { shrink } from '../shared/offline/shrink'
import { useRecord } from '../shared/record'
import type { RecordContext, RecordSlot } from '../shared/slots/record'
import StateTag from '../shared/StateTag.vue'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import PhoneStep from './PhoneStep.vue'

const slots = collect(import.meta.glob<{ slots: RecordSlot[] }>('../features/*/phone-record.slot.ts', { eager: true }))
/** step is one whose form opens with the page. */
const props = defineProps<{ id: string; step?: string }>()
const session = useSession()
const r = useRecord(toRef(props, 'id'), toRef(useWorkbench(), 'tick'), undefined, { ...keptMatters, ahead: asItWillBe })
const { shown: record, kind, facts, sideFacts, isMatter, problem, gone, offered, mayAttach, mayWrite, revealed, title } = r
const steps = useSteps(record, r.taken, deliver)
const { empty } = provideCorrections(kind, record, steps.open)
const first = record.value?.actions.find((a) => a.step === props.step)
if (first) void steps.open(first)

const opened = computed(() => steps.form.value && { record: record.value!, action: steps.form.value.action })
const ownForm = computed(() => opened.value && stepSlots.find((slot) => slot.at === 'phoneDialog' && slot.when?.(opened.value!)))

const revealing = ref('')
const reveal = (path: string) => { revealing.value = path }
const context = computed<RecordContext>(() => ({
  record: record.value!, kind: kind.value!, facts: facts.value!, revealed: revealed.value, reload: r.load, take: steps.open, reveal,
  steps, main: buttons.value.main,
}))
/** A feature draws the main button, with those for the call and the way. */
const buttons = computed(() => {
  const taken = { buttons: Number(offersCall(record.value!)) + Number(hasWay(record.value!)), entries: 0 }
  return arrange(kind.value!, record.value!, offered.value, taken)
})
const listed = computed(() => {
  const { single, groups } = isMatter.value ? sideFacts.value : facts.value!
  return [...single, ...groups.flatMap((g) => g.items.flatMap((i) => i.facts.map((f) => ({ ...f, title: title(f.path) }))))]
})

knownPhrases.value ??= recall('phrases')
watch(knownPhrases, (known) => remember('phrases', known))
onMounted(() => loadPhrases().catch(() => undefined)) // Without a signal, those that the phone has kept are offered.

const send: Send = async (message, files, left) => {
  const attachments = []
  for (const [i, file] of files.entries()) attachments.push(await shrink(file, `${Date.now()}-${i + 1}`))
  const step = message?.reply ? answerStep(record.value!) : 'note'
  const parcel = stepParcel(record.value!, { step, title: t('talk.label'), effect: 'note' })
  const route = message?.reply ? {} : { path: `/records/${props.id}/messages`, when: 'start' }
  const body = { note: message?.note, ...(message?.reply ? {} : { mentions: message?.mentions, feedback: givesFeedback(record.value!) }) }
  if (!message) await post({ record: props.id, title: parcel.title }, attachments)
  const answer = message && ((await deliver({ ...parcel, ...route, body }, attachments)) as Awaited<ReturnType<Send>>)
  for (const part of [undefined, ...files]) left(part)
  void r.load()
  return answer ?? { waits: !!message }
}
</script>

<template>
  <div v-if="!record || !kind || !facts" class="card stack">
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p v-else class="soft" aria-busy="true">{{ t('common.loading') }}</p>
    <button v-if="problem && !gone" type="button" class="btn main" @click="r.load">{{ t('common.retry') }}</button>
  </div>
  <article v-else class="stack">
    <header class="card stack">
      <p class="row soft">
        <span class="num">{{ record.number || record.kind_title }}</span>
        <span class="grow" />
        <StateTag :title="record.state_title" :tone="record.tone" />
        <BadgeTag v-if="session.session?.box.county || record.badge.code !== 'saved'" :badge="record.badge" />
      </p>
      <h1 class="wrap"><CorrectValue path="title">{{ record.title || record.heading }}</CorrectValue></h1>
      <FeatureSlot at="notice" :slots="slots" :context="context" />
      <p v-if="!record.scene && placeOf(record)" class="wrap place">{{ placeOf(record) }}</p>
      <AddressedNote :record="record" />
      <ProgressBar v-if="isMatter" :record="record" :kind="kind" />
      <p v-if="isMatter && !record.closed" class="row">
        <span>{{ t('talk.holder', { name: record.unit_name ?? record.holder_name }) }}</span>
        <ClockTag v-for="c in record.clocks.filter((x) => x.state !== 'stopped')" :key="c.id" :clock="c" titled />
      </p>
      <MatterNotices :record="record" :kind="kind" @take="steps.open" @done="r.load" />
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <FeatureSlot at="tools" :slots="slots" :context="context" />
      <ActionButton v-for="a in buttons.others" :key="a.step" :steps="steps" :action="a" />
      <BlockedStep v-if="buttons.blocked" :record="record" :blocked="buttons.blocked" @open="steps.open" />
      <MenuButton v-if="buttons.menu.length" class="more" side="left" :text="t('record.more')" plain>
        <TaskEntries :entries="buttons.menu" @open="steps.open" />
      </MenuButton>
    </header>

    <FeatureSlot at="tab" :slots="slots" :context="context" />
    <MatterPeople v-if="isMatter" :record="record" :facts="facts" :revealed="revealed" @reveal="reveal" />
    <FoldCard v-if="listed.length || empty.length" :title="t('record.facts')" :open="!isMatter || !record.timeline[0]?.changed">
      <FactList :facts="listed" :revealed="revealed" @reveal="reveal" />
      <AddValue />
    </FoldCard>
    <FoldCard v-if="record.children?.length" :title="t('record.children')" :count="record.children.length" open>
      <p v-for="l in record.children" :key="l.id"><a :href="`#r/${l.id}`">{{ l.number }} {{ l.heading }}</a></p>
    </FoldCard>
    <section class="card">
      <h2>{{ t('record.timeline') }}</h2>
      <ol class="timeline">
        <HistoryEntry
          v-for="told in conversationOf(record)" :key="told.entry.op" :record="id" :kind="kind" :told="told" @withdrawn="r.load"
        />
      </ol>
    </section>
    <OutboxList :record="id" />
    <MessageBox v-if="mayWrite" :record="record" :may-attach="mayAttach" :send="send" />

    <component
      :is="ownForm.view" v-if="ownForm" :record="record" v-bind="ownForm.props?.(opened!)" @done="steps.finish" @close="steps.close"
    />
    <PhoneStep
      v-else-if="steps.form.value" :record="record" :action="steps.form.value.action" :given="steps.form.value.given"
      :may-attach="mayAttach" @done="steps.finish" @close="steps.close"
    />
    <RevealDialog v-if="revealing" :title="title(revealing)" :reveal="(reason) => r.reveal(revealing, reason)" @close="revealing = ''" />
  </article>
</template>

<style scoped>
.timeline { margin-top: 6px; padding: 0; list-style: none; }
.more :deep(button) { width: 100%; min-height: 44px; white-space: normal; }
.more > :deep(button) { color: var(--brand); }
.place { font-size: 1.125rem; }
.stack > .message-box { position: sticky; bottom: 4px; z-index: 4; }
.stack :deep(.fold > summary), .stack :deep(.choices li) { padding-top: 10px; padding-bottom: 10px; }
.stack :deep(.phones a), .stack :deep(.facts a) { display: inline-block; padding: 10px 0; }
.stack :deep(.message-box .btn), .stack :deep(textarea) { min-width: 44px; min-height: 44px; }
</style>
