<script setup lang="ts">
import { computed } from 'vue'
import { unasked } from '../../shared/accuse'
import AddressedNote from '../../shared/AddressedNote.vue'
import BadgeTag from '../../shared/BadgeTag.vue'
import CardTag from '../../shared/CardTag.vue'
import ClockTag from '../../shared/ClockTag.vue'
import ErasingNote from '../../shared/ErasingNote.vue'
import ErasureNote from '../../shared/ErasureNote.vue'
import { dateTime, say, t, type Key } from '../../shared/i18n'
import { serverNow } from '../../shared/live'
import OfferNote from '../../shared/OfferNote.vue'
import RecordNotes from '../../shared/RecordNotes.vue'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import StateTag from '../../shared/StateTag.vue'
import type { Values } from '../../shared/step'
import type { Action, Present, RecordView } from '../../shared/types'
import PageHead from '../../kit/PageHead.vue'
import DispatchLine from './DispatchLine.vue'

const props = defineProps<{ record: RecordView; others: Present[]; main: Action[]; more: Action[]; first?: Action }>()
const emit = defineEmits<{ take: [Action, Values?]; undo: []; erasing: [] }>()
const reference = useReference()
/** tasked: it lies elsewhere, and this person's office has a part in it. */
const tasked = computed(
  () =>
    props.record.response?.tasks.some((k) => k.mine) && !useSession().session?.grants.some((g) => g.organisation === props.record.holder),
)
/** listed: an entry of a register, which is nobody's turn. */
const listed = computed(() => reference.kind(props.record.kind)?.family === 'register')
const running = computed(() => props.record.clocks.filter((c) => c.state !== 'stopped'))
const stopped = computed(() => props.record.clocks.filter((c) => c.state === 'stopped'))
const where = computed(() => [
  props.record.type_text,
  props.record.village && reference.orgName(props.record.village),
  t('record.reportedBy', { name: props.record.reporter_name }),
  dateTime(props.record.created_at),
].filter(Boolean).join(' · '))
const tab = computed(() => [props.record.number, props.record.kind_title].filter(Boolean).join(' '))
const undoSeconds = computed(() => Math.ceil(((props.record.undo?.until ?? 0) - serverNow.value) / 1000))
const doing = (p: Present) => {
  const step = reference.kind(props.record.kind)?.steps.find((s) => s.id === p.step)
  return t(step ? 'record.doing' : 'record.looking', { who: p.name, what: step ? say(step.title) : '' })
}
/** answer tells who asked what was done; from then on they read the matter. */
const answer = computed(() => [...props.main, ...props.more].find((a) => a.step === 'copy' && a.allowed))
/** held are moves that something on this matter holds up: a grey button tells nobody. */
const held = computed(() => props.main.filter((a) => !a.allowed && a.missing?.length))
const reasons = (a: Action) => a.missing!.map((m) => m.message).join(t('mark.also'))
const typeOf = (a: Action) => (a === props.first ? 'primary' : 'default')
</script>

<template>
  <header class="card head">
    <p class="row">
      <b class="number num">{{ record.number || record.kind_title }}</b>
      <span v-if="record.number" class="soft">{{ record.kind_title }}</span>
      <span v-for="a in record.aliases ?? []" :key="a" class="soft">{{ a }}</span>
      <StateTag :title="record.state_title" :tone="record.tone" />
      <span v-if="record.urged" class="tag amber">{{ t('list.urged') }}</span>
      <CardTag v-if="record.card" :colour="record.card" />
      <span class="grow" />
      <span v-for="o in others" :key="o.id" class="tag" :class="o.step ? 'amber' : 'blue'" role="status">{{ doing(o) }}</span>
      <BadgeTag :badge="record.badge" />
    </p>
    <PageHead :title="record.title || record.heading" :tab="tab" :hint="where" class="title" />
    <p class="row clocks">
      <span v-if="!listed">{{ t('row.with') }} <b>{{ record.holder_name }}</b></span>
      <ClockTag v-for="c in running" :key="c.id" :clock="c" titled />
      <span v-if="stopped.length" class="soft small">✓ {{ stopped.map((c) => c.title).join(t('mark.and')) }} {{ t('clock.stopped') }}</span>
    </p>
    <AddressedNote :record="record" />
    <DispatchLine v-if="record.dispatch" :dispatch="record.dispatch" />
    <p v-if="record.helps && !record.response" class="note" role="status">◆ {{ t('record.helps', { who: record.holder_name }) }}</p>
    <p v-if="!listed" class="turn">
      <template v-if="first">{{ t(record.mine ? 'record.yourTurn' : 'record.youMay') }} <b>{{ first.title }}</b></template>
      <template v-else-if="record.mine && running.length">{{ t(tasked ? 'record.tasked' : 'record.atYours') }}</template>
      <template v-else-if="running.length">{{ t('record.awaits', { who: record.holder_name }) }}</template>
      <template v-else>{{ t('record.nothing') }}</template>
    </p>
    <p v-if="undoSeconds > 0" class="row undo" role="status">
      ✓ {{ t('undo.done', { what: record.undo!.title }) }}
      <el-button size="small" @click="emit('undo')">{{ t('undo.take') }} <kbd>Ctrl+Z</kbd></el-button>
      <span class="soft small">{{ t('undo.left', { n: undoSeconds }) }}</span>
    </p>
    <p v-if="record.parent" class="note"><RouterLink :to="`/r/${record.parent}`">{{ t('record.merged') }}</RouterLink></p>
    <ErasingNote v-if="record.erasing" :id="record.id" :erasing="record.erasing" @done="emit('erasing')" />
    <ErasureNote v-if="record.erasure" :erasure="record.erasure" />
    <RecordNotes :record="record" @done="emit('erasing')" />
    <p v-if="unasked(reference.kind(record.kind), record)" class="note amber" role="status">▲ {{ t('accuse.open') }}</p>
    <p v-for="u in (record.unreached ?? []).slice(0, 5)" :key="u.id" class="note amber" role="status">▲ {{ u.text }}</p>
    <p v-if="(record.unreached?.length ?? 0) > 5" class="note amber">{{ t('record.unreached', { n: record.unreached!.length - 5 }) }}</p>
    <p v-if="record.restricted && record.sight === 'summary'" class="note">{{ t('record.follows') }}</p>
    <p v-if="record.conflicts?.length" class="note amber" role="status">
      ▲ {{ t('cases.conflict', { names: record.conflicts.join(t('mark.and')) }) }}
    </p>
    <p v-for="p in record.pressed ?? []" :key="p.organisation" class="row note amber" role="status">
      <span class="grow">
        ▲ {{ t('record.pressed', { who: p.organisation_name, what: p.title, time: dateTime(p.at) }) }}
        <template v-if="p.note"> {{ p.note }}</template>
      </span>
      <el-button v-if="answer" size="small" type="primary" @click="emit('take', answer, { targets: [p.organisation] })">
        {{ t('record.answer') }}
      </el-button>
    </p>
    <OfferNote :record="record" />
    <p v-for="a in record.asked ?? []" :key="a.kind" class="note">
      {{ t('record.asked') }} {{ t(a.kind === 'ask_extension' ? 'record.extension' : 'record.suspension') }}
      {{ a.limit ? t(`limit.${a.limit}` as Key) : '' }}
    </p>
    <div v-if="main.length || more.length" class="row actions">
      <!-- A disabled button takes no focus; its frame does, to give the reason. -->
      <span
        v-for="a in main"
        :key="a.step"
        :tabindex="a.allowed ? undefined : 0"
        :title="a.why"
        :aria-label="a.why && `${a.title}: ${a.why}`"
        :role="a.why && 'note'"
      >
        <el-button :type="typeOf(a)" :disabled="!a.allowed" @click="emit('take', a)">{{ a.title }}</el-button>
      </span>
      <el-dropdown v-if="more.length" trigger="click" @command="(a: Action) => emit('take', a)">
        <el-button>{{ t('record.more') }} ▾</el-button>
        <template #dropdown>
          <el-dropdown-menu>
            <el-dropdown-item v-for="a in more" :key="a.step" :command="a" :disabled="!a.allowed" :title="a.why">
              {{ a.title }}<small v-if="a.why" class="why">{{ a.why }}</small>
            </el-dropdown-item>
          </el-dropdown-menu>
        </template>
      </el-dropdown>
    </div>
    <p v-for="a in held" :key="a.step" class="amber small">▲ {{ a.title }}{{ t('mark.colon') }}{{ reasons(a) }}</p>
  </header>
</template>

<style scoped>
.head { display: grid; gap: 10px; }
.number { color: var(--brand); }
.title { margin: 0; }
.title :deep(h1) { font-size: 23px; overflow-wrap: anywhere; }
.turn b { color: var(--brand); }
.undo { padding: 6px 10px; border-radius: 4px; background: var(--green-pale); }
.actions { padding-top: 10px; border-top: 1px solid var(--line); }
.why { margin-left: 10px; color: var(--soft); }
</style>
