<script setup lang="ts">
// The conditions of the list of matters. The everyday ones are in one line, and the others unfold below it.
import { computed, ref, watch } from 'vue'
import ChoiceSelect from '../kit/ChoiceSelect.vue'
import type { Schemas } from '../shared/behind'
import { date, say } from '../shared/i18n'
import { useAfterPaint } from '../shared/paint'
import type { Filter } from '../shared/slots/views'
import type { Choice } from '../shared/choices'
import { useReference } from '../shared/stores/reference'
import type { Field } from '../shared/types'
import SteadyInput from '../shared/SteadyInput.vue'
import { clocks, overTowns } from './filters'
import { t, type Key } from './words'

const props = defineProps<{ filter: Filter; words: string; facets?: Schemas['MatterList']['facets']; narrowed: boolean }>()
const emit = defineEmits<{ set: [Filter]; search: [string]; clear: [] }>()
const reference = useReference()
const typed = ref(props.words)
watch(() => props.words, (words) => { typed.value = words })
const unfolded = ref(false)

/** The values that occur in the list, with their counts. */
const counted = (facet: string): Choice[] =>
  (props.facets?.[facet] ?? []).map((c) => ({ value: c.code, text: c.text, hint: t('count', { n: c.count }) }))
/** All values, those that occur in the list first. */
function known(facet: string, all: Choice[]): Choice[] {
  const there = counted(facet).map((c) => ({ ...all.find((other) => other.value === c.value), ...c }))
  return [...there, ...all.filter((c) => !there.some((other) => other.value === c.value)).map((c) => ({ ...c, hint: '' }))]
}
const codes = (table: string) => reference.choices({ key: table, type: 'code', table } as Field)
const kinds = computed(() => (reference.catalogue?.kinds ?? [])
  .filter((k) => (props.filter.family ? [props.filter.family] : ['event', 'mediation', 'petition', 'notice']).includes(k.family)))
const choices = computed<Record<string, Choice[]>>(() => {
  const { town, kind } = props.filter
  const inTown = (c: Choice) => !town || town === 'all' || c.value.startsWith(town)
  const states = kinds.value.filter((k) => !kind || k.id === kind).flatMap((k) => k.states)
  const towns = overTowns() ? reference.orgChoices(['county', 'township'], true) : []
  return {
    town: towns.length ? [{ value: 'all', text: t('list.wholeCounty') }, ...known('town', towns)] : [],
    village: known('village', reference.orgChoices(['village'], true).filter(inTown)),
    holder: known('holder', reference.orgChoices(['township', 'station', 'committee', 'village'], true).filter(inTown)),
    kind: known('kind', kinds.value.map((k) => ({ value: k.id, text: say(k.title) }))),
    clock: clocks.map((value) => ({ value, text: t(`clock.${value}` as Key) })),
    source: known('source', codes('event_source')),
    state: known('state', kind ? states.map((s) => ({ value: s.id, text: say(s.title) })) : []),
    urgency: codes('urgency'),
    ...Object.fromEntries(['event_topic', 'type', 'outcome', 'mediator', 'year', 'typical'].map((facet) => [facet, counted(facet)])),
  }
})
/** A type from a link is a bare code, while the box counts types with their kind. */
const valueOf = (key: string) => {
  const value = props.filter[key]
  return key === 'type' && value && !value.includes('/') ? `${props.filter.kind}/${value}` : value
}
const everyday = ['town', 'village', 'holder', 'kind', 'clock']
const painted = useAfterPaint()
const offered = computed(() => Object.keys(painted.value ? choices.value : {}).filter((key) => !valueOf(key)?.includes(','))
  .filter((key) => valueOf(key) || ((unfolded.value || everyday.includes(key)) && choices.value[key].length)))

const day = 24 * 3600_000
const dayOf = (key: 'from' | 'to') => (props.filter[key] ? date(Number(props.filter[key]) - (key === 'to' ? 1 : 0)) : '')
function setDay(key: 'from' | 'to', e: Event) {
  const text = (e.target as HTMLInputElement).value
  const start = Date.parse(`${text}T00:00:00+08:00`)
  if (!text || start > 0) emit('set', { [key]: text && String(start + (key === 'to' ? day : 0)) }) // A year half typed is not yet a date.
}
const opens = [['true', 'open'], ['false', 'closed'], ['', 'all']] as const
</script>

<template>
  <div class="filters">
    <form class="field words" role="search" @submit.prevent="emit('search', typed)">
      <input
        v-model="typed" type="search" maxlength="100" autocomplete="off" :placeholder="t('hint')" :aria-label="t('search')"
        @input="typed || emit('search', '')"
      >
    </form>
    <span class="chips" role="group" :aria-label="t('filter.open')">
      <button
        v-for="[value, text] in opens" :key="text" type="button" class="btn small" :aria-pressed="(filter.open ?? '') === value"
        @click="emit('set', { open: value })"
      >{{ t(text) }}</button>
    </span>
    <ChoiceSelect
      v-for="key in offered" :id="`filter-${key}`" :key="key" class="choice" :class="{ chosen: valueOf(key), town: key === 'town' }"
      :model-value="valueOf(key)" :choices="choices[key]" :label="t(`filter.${key}` as Key)" :placeholder="t(`filter.${key}` as Key)"
      @update:model-value="(value) => emit('set', { [key]: String(value ?? '') })"
    />
    <span v-if="unfolded || filter.from || filter.to" class="dates field">
      <span class="soft">{{ t('column.created') }}</span>
      <SteadyInput type="date" :value="dayOf('from')" :aria-label="t('from')" @change="setDay('from', $event)" />–
      <SteadyInput type="date" :value="dayOf('to')" :aria-label="t('to')" @change="setDay('to', $event)" />
    </span>
    <button v-if="filter.closed" type="button" class="btn small" @click="emit('set', { closed: '' })">
      {{ t('list.closedSince', { date: date(Number(filter.closed)) }) }} ✕
    </button>
    <button type="button" class="btn small link" :aria-expanded="unfolded" @click="unfolded = !unfolded">{{ t('moreFilters') }} ▾</button>
    <button v-if="narrowed" type="button" class="btn small link" @click="typed = ''; emit('clear')">{{ t('list.clear') }}</button>
    <slot />
  </div>
</template>

<style scoped>
.filters { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; padding-bottom: 6px; font-size: 14px; }
.words { width: 200px; }
.filters .field input { height: 32px; padding: 2px 8px; }
.chips { gap: 2px; }
.chips .btn { min-height: 32px; }
.choice { width: 124px; }
.choice.town { width: 156px; }
.choice.chosen:lang(en) { width: 230px; }
.dates { display: flex; flex-wrap: wrap; align-items: center; }
.filters .dates input { width: 136px; }
</style>
