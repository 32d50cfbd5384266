<script setup lang="ts">
// What a mediation case waits for outside the box, with the papers for it: the meeting, the signatures, the shelf.
import { computed } from 'vue'
import { dateTime } from '../../shared/format'
import type { Given } from '../../shared/step'
import type { Action, RecordView } from '../../shared/types'
import { endNotice } from './case'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ take: [Action, Given] }>()
const paper = (id: string) => `/api/v1/records/${props.record.id}/papers/${id}`
const hasPaper = (id: string) => props.record.papers?.some((p) => p.id === id)
const action = (step: string) => props.record.actions.find((a) => a.step === step)
const signedOn = computed(() => props.record.fields['documents/agreement/0/signed_on']?.v as string)
const answer = computed(() => action('agree_written')?.answer ?? props.record.planned_answers?.agree_written)
const notice = computed(() => endNotice(props.record))
const revise = computed(() => action('draft_agreement') ?? action('file'))
</script>

<template>
  <p v-if="record.next?.step === 'agree_written' && hasPaper('agreement.0')" class="row note case-notice">
    <span class="grow">{{ t('sign', { day: signedOn, step: record.next.title }) }}</span>
    <a class="btn" :href="paper('all')" target="_blank" rel="noopener">{{ t('printAll') }}</a>
    <button v-if="revise" type="button" class="btn" @click="emit('take', revise, { inputs: { document: 'agreement', item: 0 } })">
      {{ t('revise') }}
    </button>
    <span v-if="answer" class="soft small">{{ t('citizenReads', { text: answer.text }) }}</span>
  </p>
  <p v-else-if="record.meet_at" class="row note case-notice">
    <span class="grow">{{ t('meets', { when: dateTime(record.meet_at) }) }} {{ record.fields.meet_place?.v }}</span>
    <a v-if="hasPaper('meeting_notice')" class="btn" :href="paper('meeting_notice')" target="_blank" rel="noopener">
      {{ t('printNotice') }}
    </a>
  </p>
  <p v-else-if="record.dossier?.number || notice" class="row note case-notice">
    <template v-if="record.dossier?.number">
      <span>{{ t('number') }} <b class="num">{{ record.dossier.number }}</b></span>
      <span class="grow">{{ t('shelf') }} <b class="num">{{ record.dossier.shelf_mark }}</b></span>
    </template>
    <span v-else class="grow">{{ t('handOver') }}</span>
    <a v-if="notice" class="btn" :href="paper(notice.id)" target="_blank" rel="noopener">{{ t('print', { paper: notice.title }) }}</a>
    <a v-if="hasPaper('cover')" class="btn" :href="paper('all')" target="_blank" rel="noopener">{{ t('printAll') }}</a>
  </p>
</template>

<style scoped>
.case-notice { border-color: var(--line); background: var(--brand-pale); }
.grow { flex: 1 1 280px; }
</style>
