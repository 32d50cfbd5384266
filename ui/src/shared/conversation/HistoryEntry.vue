<script setup lang="ts">
// One entry of the conversation: who did what, what they said and set, and their photos and files.
import { computed, ref } from 'vue'
import { fieldAt, textOf } from '../facts'
import FileLink from '../FileLink.vue'
import { date, dateTime, hourMinute, labelled, nthCall, say, size } from '../i18n'
import { serverNow } from '../live'
import { lazy } from '../pending'
import PhotoGallery from '../PhotoGallery.vue'
import { shows } from '../photos'
import type { Kind } from '../types'
import CorrectValue from './CorrectValue.vue'
import type { Told } from './history'
import { t } from './words'

const WithdrawDialog = lazy(() => import('./WithdrawDialog.vue'))
const props = defineProps<{ record: string; kind: Kind; told: Told }>()
const emit = defineEmits<{ withdrawn: [] }>()
const withdrawing = ref(false)
const e = computed(() => props.told.entry)
const at = computed(() => e.value.happened_at || e.value.at)
const day = computed(() => date(at.value).slice(date(at.value).startsWith(date(serverNow.value).slice(0, 4)) ? 5 : 2))
const message = computed(() => e.value.step === 'note' && !e.value.mark)
const documentTitle = (id: unknown) => say(props.kind.documents?.find((d) => d.id === id)?.title)

// These inputs name parts of the machinery, and say nothing to a reader.
const inner = ['clock', 'round', 'colour', 'document', 'item', 'offer', 'number', 'to', 'targets', 'file', 'size', 'media', 'filekey']
const inputs = computed(() =>
  Object.entries(e.value.inputs ?? {}).filter(([key, v]) => !inner.includes(key) && v.text).map(([, v]) => v.text).join(t('mark.also')))
const addressee = computed(() =>
  e.value.effect !== 'create' && !e.value.mentions && (e.value.target_name || e.value.inputs?.targets?.text))

const values = computed(() => (e.value.effect === 'undo' ? [] : e.value.changed ?? []).flatMap((c) => {
  const field = fieldAt(props.kind, c.path)
  const [before, after] = [c.before, c.after].map((v) => (v ? textOf(field, v) : ''))
  if (c.path.startsWith('point/') || before === after || (!after && e.value.undone)) return []
  const long = (field?.lines ?? 0) > 1
  return [{ path: c.path, title: c.title, text: after || t('talk.emptied'), before, value: c.after?.v ?? null, long }]
}))
const said = computed(() => values.value.filter((v) => v.long))
const set = computed(() => values.value.filter((v) => !v.long))
const few = 6
const line = (v: (typeof set.value)[number]) => `${v.title}${t('mark.colon')}${v.before ? `${v.before} → ` : ''}${v.text}`
const note = computed(() => e.value.note && (e.value.note.hidden ? t('record.hidden') : String(e.value.note.v)))
/** A text that only repeats what stands above it gets just its label. */
const answer = computed(() =>
  (e.value.answer?.text === (note.value || said.value[said.value.length - 1]?.text) ? '' : e.value.answer?.text))
</script>

<template>
  <li :class="{ undone: e.undone }">
    <time class="soft small" :title="dateTime(at)">
      <span v-if="date(at) !== date(serverNow)" class="day">{{ day }} </span>
      {{ hourMinute(at) }}
    </time>
    <div class="what">
      <p class="by">
        <b>{{ e.actor.name }}</b> <span class="soft small">{{ e.actor.organisation_name }}</span>
        <b v-if="told.call" class="amber">{{ nthCall(kind.id, told.call) }}</b>
        <span v-else-if="!message" class="deed">{{ labelled(e.title, documentTitle(e.inputs?.document?.v)) }}</span>
        <span v-if="addressee">→ {{ addressee }}</span>
        <span v-if="e.for" class="tag quiet">{{ t('talk.for', { unit: e.for }) }}</span>
        <span v-if="e.via && e.via !== e.actor.name" class="tag quiet">{{ e.via }}</span>
        <span v-if="e.undone" class="tag quiet">{{ t('talk.undone') }}</span>
        <span v-if="e.happened_at" class="soft small">{{ t('record.written', { time: dateTime(e.at) }) }}</span>
        <span v-if="e.time_quality === 0 || e.time_quality === 3" class="amber small">▲ {{ t('clock.unsure') }}</span>
        <button v-if="told.withdrawable.length" type="button" class="btn link small withdraw noprint" @click="withdrawing = true">
          {{ t('withdraw.open') }}
        </button>
      </p>
      <div v-if="note || e.answer || said.length || told.files.length" class="bubble">
        <p v-for="v in said" :key="v.path" class="wrap">
          <span v-if="v.path !== 'content'" class="soft">{{ v.title }}{{ t('mark.colon') }}</span>
          <CorrectValue :path="v.path" :shown="v.value">{{ v.text }}</CorrectValue>
        </p>
        <p v-if="note" class="wrap quote" :class="{ soft: e.withdrawn }">{{ note }}</p>
        <p v-if="e.answer" class="wrap answer"><span class="tag quiet">{{ e.answer.title }}</span> {{ answer }}</p>
        <PhotoGallery :record="record" :files="told.files" />
        <p v-for="f in told.files.filter((x) => !shows(x))" :key="f.hash" class="small">
          <FileLink v-if="f.readable" :record="record" :file="f" /><span v-else>{{ f.name || t('record.hidden') }}</span>
          <span class="soft"> {{ documentTitle(f.document) }} {{ size(f.size) }} {{ f.note }}</span>
        </p>
      </div>
      <p v-if="inputs" class="small">{{ inputs }}</p>
      <p v-if="set.length" class="soft small">{{ set.slice(0, few).map(line).join(t('mark.also')) }}</p>
      <details v-if="set.length > few" class="soft small">
        <summary>{{ t('talk.all', { n: set.length }) }}</summary>
        {{ set.slice(few).map(line).join(t('mark.also')) }}
      </details>
      <p v-if="e.mentions" class="soft small mentions">
        {{ t('talk.reached', { names: e.mentions.map((m) => m.name + (m.read ? ` ✓ ${t('talk.read')}` : '')).join(t('mark.and')) }) }}
      </p>
      <slot />
      <WithdrawDialog
        v-if="withdrawing" :record="record" :parts="told.withdrawable" @done="emit('withdrawn')" @close="withdrawing = false"
      />
    </div>
  </li>
</template>

<style scoped>
li { display: flex; break-inside: avoid; }
time { flex: none; width: 4.4em; padding-top: 2px; }
.day { display: block; }
.what { position: relative; flex: 1; min-width: 0; padding: 0 0 14px 16px; border-left: 1px solid var(--line); overflow-wrap: anywhere; }
.what::before {
  content: ''; position: absolute; top: .5em; left: -5px; width: 9px; height: 9px; border-radius: 50%; background: var(--edge);
}
.by > * { margin-right: 6px; }
.bubble { display: grid; gap: 6px; margin: 3px 0; padding: 7px 12px; border-radius: var(--radius); background: var(--inset); }
/* An English step is named by an imperative, which must not read as a sentence with the name before it. */
.deed:lang(en) { margin-left: 3px; padding-left: 9px; border-left: 1px solid var(--edge); }
.bubble :deep(.correct) { vertical-align: top; }
.undone .deed { text-decoration: line-through; }
.withdraw { min-height: 24px; padding: 0 4px; }
@media (hover: none) {
  .withdraw { min-width: 44px; min-height: 44px; margin-top: -10px; margin-bottom: -10px; }
}
summary { padding: 2px 0; cursor: pointer; }
</style>
