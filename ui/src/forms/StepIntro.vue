<script setup lang="ts">
// What the form of a step says before its fields: which matter it is, what is to be checked, and what follows.
import { computed } from 'vue'
import { dateTime, labelled, say, t } from '../shared/i18n'
import PhotoGallery from '../shared/PhotoGallery.vue'
import type { Action, Field, RecordView, TimelineEntry, Value } from '../shared/types'
import { filesOfRound, lastAnswer, saidAfter } from './answered'

/** A form for several matters has no `record`. */
const props = defineProps<{
  about: string; record?: RecordView; action: Action; accusing?: string; danger?: string; reviewed: { field: Field; value: Value }[]
}>()
const result = computed(() => props.record && lastAnswer(props.record, 'resolve', 'self_resolve'))
const returned = computed(() => props.record && props.action.holder === 'to' && lastAnswer(props.record, 'return'))
const later = computed(() => {
  const checked = props.reviewed.some(({ field }) => field.key === 'result') ? result.value : returned.value
  return props.record && checked ? saidAfter(props.record, checked) : []
})
function author({ actor, ...e }: TimelineEntry) {
  const who = e.for ? [e.for, t('step.recordedBy', { name: actor.name })] : [actor.organisation_name, actor.name]
  return [...who, e.via, dateTime(e.happened_at || e.at)].filter(Boolean).join(' · ')
}
</script>

<template>
  <p class="soft wrap">{{ about }}</p>
  <p v-if="action.hint" class="note">{{ action.hint }}</p>
  <p v-if="danger" class="error">▲ {{ danger }}</p>
  <p v-if="accusing" class="note">◆ {{ accusing }}</p>
  <p v-if="action.effect === 'erase'" class="error final">{{ t('step.erases') }}</p>
  <dl v-for="{ field, value } in reviewed" :key="field.key" class="reviewed">
    <dt class="soft small">{{ labelled(say(field.title), field.key === 'result' && result ? author(result) : '') }}</dt>
    <dd class="wrap">{{ value.hidden ? t('record.hidden') : (value.text ?? value.v) }}</dd>
    <dd v-if="record && field.key === 'result'" class="photos"><PhotoGallery :record="record.id" :files="filesOfRound(record)" /></dd>
  </dl>
  <dl v-if="returned" class="reviewed">
    <dt class="soft small">{{ labelled(returned.title, author(returned)) }}</dt>
    <dd class="wrap">{{ returned.note?.hidden ? t('record.hidden') : returned.note?.v }}</dd>
  </dl>
  <dl v-for="entry in later" :key="entry.op" class="note amber">
    <dt class="small">▲ {{ labelled(t('step.saidLater'), author(entry)) }}</dt>
    <dd class="wrap">{{ entry.note?.hidden ? t('record.hidden') : entry.note?.v }}</dd>
  </dl>
</template>

<style scoped>
.reviewed { padding: 8px 12px; border-radius: 4px; background: var(--inset); }
.photos > * { margin-top: 6px; }
</style>
