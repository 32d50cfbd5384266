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
/** The letter from whose service the petitioner's period counts, by state. */
const startsPeriod: Record<string, string> = { replied: 'opinion', reviewed: 'review' }
const stepFor = (letter: string) =>
  props.record.actions.find((a) => a.allowed && a.step === (startsPeriod[props.record.state] === letter ? 'serve' : 'serve_letter'))
function serve(letter: string) {
  const [action, day] = [stepFor(letter)!, date(now())]
  emit('take', action, action.step === 'serve' ? { values: { served_on: day } } : { inputs: { letter, day } })
}
</script>

<template>
  <section class="card letters">
    <h2>{{ t('letters') }}</h2>
    <ul>
      <li v-for="l in letters" :key="l.id">
        <a :href="`/api/v1/records/${record.id}/papers/${l.id}`" target="_blank" rel="noopener">{{ l.title }}</a>
        <span class="soft small">{{ l.day }} {{ l.organ }}</span>
        <span v-if="l.served_on" class="small">
          ✓ {{ t(l.served_how ? 'servedHow' : 'served', { day: l.served_on, how: l.served_how ?? '' }) }}
        </span>
        <button
          v-else-if="l.awaits && stepFor(l.awaits)" type="button" class="btn link small" :aria-label="t('serveLetter', { title: l.title })"
          @click="serve(l.awaits)"
        >
          {{ t('serve') }}
        </button>
        <span v-else-if="l.awaits" class="soft small">{{ t('unserved') }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul { margin: 0; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 0 10px; align-items: baseline; margin-top: 6px; }
a { flex-basis: 100%; min-height: 24px; }
.btn.link { padding: 2px 0; }
</style>
