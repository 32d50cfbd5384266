<script setup lang="ts">
// The letters in a petition's file: who issued each, and how and when it was served.
import { computed } from 'vue'
import { date } from '../../shared/format'
import { now } from '../../shared/live'
import type { Given } from '../../shared/step'
import type { Action, RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ take: [Action, Given] }>()
const letters = computed(() => (props.record.papers ?? []).flatMap(({ id, title, letter }) => (letter ? [{ id, title, ...letter }] : [])))
const address = (paper: string) => `/api/v1/records/${props.record.id}/papers/${paper}`
/** The decisions of other organs that were recorded here, and so have no letter of this system. */
const recorded = computed(() => (['review', 'rereview'] as const)
  .filter((stage) => props.record.fields[`${stage}_decision`] && !letters.value.some((l) => l.id.split('.')[0] === stage))
  .map((stage) => ({ title: t(stage), organ: props.record.fields[`${stage}_organ`]?.v })))
/** The letter from whose service the petitioner's period counts, by state. */
const startsPeriod: Record<string, string> = { replied: 'opinion', reviewed: 'review' }
/** No period counts from a letter that a newer opinion follows. The box enters the service of such letters in their order. */
function stepFor(letter: string, at: number) {
  const starts = startsPeriod[props.record.state] === letter && !letters.value.slice(at + 1).some((l) => l.id.startsWith('opinion'))
  if (!starts && letters.value.findIndex((l) => l.awaits === letter) < at) return undefined
  return props.record.actions.find((a) => a.allowed && a.step === (starts ? 'serve' : 'serve_letter'))
}
function serve(letter: string, at: number) {
  const [action, day] = [stepFor(letter, at)!, date(now())]
  emit('take', action, action.step === 'serve' ? { values: { served_on: day } } : { inputs: { letter, day } })
}
</script>

<template>
  <ul class="letters">
    <li v-for="(l, at) in letters" :key="l.id">
      <span class="papers">
        <a :href="address(l.id)" target="_blank" rel="noopener">{{ l.title }}</a>
        <a v-if="l.awaits || l.served_on" :href="address(`proof.${l.id}`)" target="_blank" rel="noopener">{{ t('proof') }}</a>
      </span>
      <span class="soft">{{ l.day }} {{ l.organ }}</span>
      <span v-if="l.served_on">✓ {{ t(l.served_how ? 'servedHow' : 'served', { day: l.served_on, how: l.served_how ?? '' }) }}</span>
      <button
        v-else-if="l.awaits && stepFor(l.awaits, at)" type="button" class="btn" :aria-label="t('serveLetter', { title: l.title })"
        @click="serve(l.awaits, at)"
      >
        {{ t('serve') }}
      </button>
      <span v-else-if="l.awaits" class="soft">{{ t('unserved') }}</span>
    </li>
    <li v-for="d in recorded" :key="d.title">
      <span>{{ d.title }}</span>
      <span class="soft">{{ d.organ }}</span>
      <span class="soft">{{ t('theirs') }}</span>
    </li>
  </ul>
</template>

<style scoped>
ul { margin: 0; padding: 0; list-style: none; }
.papers { display: flex; flex-wrap: wrap; gap: 2px 16px; }
li {
  display: grid; grid-template-columns: repeat(auto-fill, minmax(15em, 1fr)); gap: 2px 12px; align-items: center; justify-items: start;
  min-height: 46px; padding: 4px 0; border-bottom: 1px solid var(--line);
}
</style>
