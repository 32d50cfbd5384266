<script setup lang="ts">
// What the reader of a matter must know before anything else. The console and the phone say the same.
import { computed } from 'vue'
import { unasked } from '../accuse'
import ErasingNote from '../ErasingNote.vue'
import ErasureNote from '../ErasureNote.vue'
import { dateTime } from '../i18n'
import RecordNotes from '../RecordNotes.vue'
import type { Given } from '../step'
import type { Action, Kind, RecordView } from '../types'
import MatterLink from './MatterLink.vue'
import RequestBanner from './RequestBanner.vue'
import { requestsOf } from './requests'
import { t } from './words'

const props = defineProps<{ record: RecordView; kind?: Kind }>()
const emit = defineEmits<{ take: [Action, Given]; done: [] }>()
/** A card names the step that answers it. A tenant above is answered with a copy, and reads the matter from then on. */
const pressed = computed(() => (props.record.pressed ?? []).map((p) => ({
  ...p, answer: props.record.actions.find((a) => a.step === (p.step ?? 'copy') && a.allowed),
  given: p.step ? {} : { inputs: { targets: [p.organisation] } },
})))
</script>

<template>
  <RequestBanner
    v-for="(request, i) in requestsOf(record)" :key="i" :record="record" :request="request" @take="(a, given) => emit('take', a, given)"
  />
  <p v-if="record.parent" class="note"><MatterLink :id="record.parent">{{ t('record.merged') }}</MatterLink></p>
  <ErasingNote v-if="record.erasing" :id="record.id" :erasing="record.erasing" @done="emit('done')" />
  <ErasureNote v-if="record.erasure" :erasure="record.erasure" />
  <RecordNotes :record="record" @take="(a) => emit('take', a, {})" @done="emit('done')" />
  <p v-if="unasked(kind, record)" class="note amber" role="status">▲ {{ t('accuse.open') }}</p>
  <p v-for="u in (record.unreached ?? []).slice(0, 5)" :key="u.id" class="note amber" role="status">▲ {{ u.text }}</p>
  <p v-if="(record.unreached?.length ?? 0) > 5" class="note amber">{{ t('record.unreached', { n: record.unreached!.length - 5 }) }}</p>
  <p v-if="record.restricted && record.sight === 'summary'" class="note">{{ t('record.follows') }}</p>
  <p v-if="record.conflicts?.length" class="note amber" role="status">
    ▲ {{ t('cases.conflict', { names: record.conflicts.join(t('mark.and')) }) }}
  </p>
  <p v-for="(p, i) in pressed" :key="i" class="row" :class="p.late ? 'error' : 'note amber'" role="status">
    <span class="grow">
      ▲ {{ t('record.pressed', { who: p.organisation_name, what: p.title, time: dateTime(p.at) }) }} {{ p.note }}
      <b v-if="p.due_at">{{ t(p.late ? 'task.answerLate' : 'task.answerBy', { time: dateTime(p.due_at) }) }}</b>
    </span>
    <button v-if="p.answer" type="button" class="btn" @click="emit('take', p.answer, p.given)">
      {{ p.step ? p.answer.title : t('record.answer') }}
    </button>
  </p>
</template>
