<script setup lang="ts">
// A matter on the phone: one next step, whom to call, the conversation, and a box whose messages go through the outbox.
import { computed, onMounted, ref, toRef, watch } from 'vue'
import { answerStep } from '../shared/conversation/answer'
import ActionButton from '../forms/ActionButton.vue'
import { useSteps } from '../forms/useSteps'
import FeatureSlot from '../kit/FeatureSlot.vue'
import FoldCard from '../kit/FoldCard.vue'
import { collect } from '../kit/slots'
import AddressedNote from '../shared/AddressedNote.vue'
import BadgeTag from '../shared/BadgeTag.vue'
import ClockTag from '../shared/ClockTag.vue'
import BlockedStep from '../shared/conversation/BlockedStep.vue'
import { arrange } from '../shared/conversation/buttons'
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
import { asItWillBe, placeOf } from '../shared/offline/matter'
import OutboxList from '../shared/offline/OutboxList.vue'
import { deliver, post } from '../shared/offline/post'
import { shrink } from '../shared/offline/shrink'
import { useRecord } from '../shared/record'
import type { RecordContext, RecordSlot } from '../shared/slots/record'
import StateTag from '../shared/StateTag.vue'
import { useSession } from '../shared/stores/session'
import { useWorkbench } from '../shared/stores/workbench'
import type { RecordView } from '../shared/types'
import PhoneStep from './PhoneStep.vue'

const slots = collect(import.meta.glob<{ slots: RecordSlot[] }>('../features/*/phone-record.slot.ts', { eager: true }))
/** step is one whose form opens with the page. */
const props = defineProps<{ id: string; step?: string }>()
const session = useSession()
const r = useRecord(toRef(props, 'id'), toRef(useWorkbench(), 'tick'), undefined, { ...keptMatters, ahead: asItWillBe })
const { shown: record, kind, facts, sideFacts, isMatter, problem, gone, offered, mayAttach, mayWrite, revealed, title } = r
const steps = useSteps(record, r.taken, deliver)
const first = record.value?.actions.find((a) => a.step === props.step)
if (first) void steps.open(first)

const revealing = ref('')
const reveal = (path: string) => { revealing.value = path }
const context = computed<RecordContext>(() => ({
  record: record.value!, kind: kind.value!, facts: facts.value!, revealed: revealed.value, reload: r.load, take: steps.open, reveal,
  steps,
}))
/** The next step has its own large button, which a feature draws. Without one, a few steps stand in its place. */
const buttons = computed(() => {
  const next = offered.value.find((a) => a.step === record.value!.next?.step && a.allowed)
  const { main, others, blocked } = arrange(kind.value!, record.value!, offered.value, 3)
  const shown = next ? [] : [...(main ? [main] : []), ...others]
  return { shown, more: offered.value.filter((a) => a !== next && !shown.includes(a)), blocked }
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
  const body = { note: message?.note, mentions: message?.reply ? undefined : message?.mentions }
  if (!message) await post({ record: props.id, title: parcel.title }, attachments)
  const answer = message && ((await deliver({ ...parcel, ...route, body }, attachments)) as Awaited<ReturnType<Send>>)
  for (const part of [undefined, ...files]) left(part)
  void r.load()
  return answer ?? { waits: !!message }
}
const finish = (after: RecordView) => steps.finish(after, after === record.value)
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
      <h1 class="wrap">{{ record.title || record.heading }}</h1>
      <FeatureSlot at="notice" :slots="slots" :context="context" />
      <p v-if="!record.scene && placeOf(record)" class="wrap place">{{ placeOf(record) }}</p>
      <AddressedNote :record="record" />
      <ProgressBar v-if="isMatter" :record="record" :kind="kind" />
      <p v-if="isMatter && !record.closed" class="row">
        <span>{{ t('talk.holder', { name: record.holder_name }) }}</span>
        <ClockTag v-for="c in record.clocks.filter((x) => x.state !== 'stopped')" :key="c.id" :clock="c" titled />
      </p>
      <MatterNotices :record="record" :kind="kind" @take="steps.open" @done="r.load" />
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <FeatureSlot at="tools" :slots="slots" :context="context" />
      <ActionButton v-for="a in buttons.shown" :key="a.step" :steps="steps" :action="a" />
      <BlockedStep v-if="buttons.blocked" :record="record" :blocked="buttons.blocked" @open="steps.open" />
      <details v-if="buttons.more.length">
        <summary>{{ t('record.more') }}</summary>
        <p class="row">
          <ActionButton v-for="a in buttons.more" :key="a.step" :steps="steps" :action="a" />
        </p>
      </details>
    </header>

    <FeatureSlot at="tab" :slots="slots" :context="context" />
    <MatterPeople v-if="isMatter" :record="record" :facts="facts" :revealed="revealed" @reveal="reveal" />
    <FoldCard v-if="listed.length" :title="t('record.facts')" :open="!isMatter || !record.timeline[0]?.changed">
      <FactList :facts="listed" :revealed="revealed" @reveal="reveal" />
    </FoldCard>
    <FoldCard v-if="record.children?.length" :title="t('record.children')" :count="record.children.length" open>
      <p v-for="l in record.children" :key="l.id"><a :href="`#r/${l.id}`">{{ l.number }} {{ l.heading }}</a></p>
    </FoldCard>
    <section class="card">
      <h2>{{ t('record.timeline') }}</h2>
      <ol class="timeline">
        <HistoryEntry v-for="told in conversationOf(record)" :key="told.entry.op" :record="id" :kind="kind" :told="told" />
      </ol>
    </section>
    <OutboxList :record="id" />
    <MessageBox v-if="mayWrite" :record="record" :may-attach="mayAttach" :send="send" />

    <PhoneStep
      v-if="steps.form.value" :record="record" :action="steps.form.value.action" :given="steps.form.value.given" :may-attach="mayAttach"
      @done="finish" @close="steps.close"
    />
    <RevealDialog v-if="revealing" :title="title(revealing)" :reveal="(reason) => r.reveal(revealing, reason)" @close="revealing = ''" />
  </article>
</template>

<style scoped>
.timeline { margin-top: 6px; padding: 0; list-style: none; }
.place { font-size: 1.125rem; }
.stack > .message-box { position: sticky; bottom: 4px; z-index: 4; }
.stack :deep(.fold > summary), .stack :deep(.choices li) { padding-top: 10px; padding-bottom: 10px; }
.stack :deep(.phones a), .stack :deep(.facts a) { display: inline-block; padding: 10px 0; }
.stack :deep(.message-box .btn), .stack :deep(textarea) { min-width: 44px; min-height: 44px; }
</style>
