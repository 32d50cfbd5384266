<script setup lang="ts">
// Every point of one unit, down to its matters, with what people said about it.
import { computed, ref } from 'vue'
import { date } from '../../shared/format'
import { say } from '../../shared/i18n'
import { useBehind, type Schemas } from '../../shared/behind'
import EntryForm from './EntryForm.vue'
import LateChanges from './LateChanges.vue'
import MonthCards from './MonthCards.vue'
import { t } from './words'

type Line = Schemas['ScoreLine']
type Said = Schemas['AssessmentInput']

const props = defineProps<{ of: Schemas['Assessment']; at: number }>()
const emit = defineEmits<{ changed: [] }>()
const open = useBehind()
const score = computed(() => props.of.result.scores[props.at])
const unit = computed(() => props.of.units[props.at])
const entries = (l: Line) => props.of.entries.filter((e) => e.said.unit === score.value.unit && e.said.rule === l.rule.key)
const signed = (n: number) => (n ? `${n > 0 ? '+' : '−'}${Math.abs(n) / 100}` : '')
const amount = (s: Said) => (s.what === 'pledge' ? `${s.amount / 10}%` : signed(s.amount))
function offered(l: Line) {
  const may = {
    pledge: unit.value.own && !props.of.frozen && ['short', 'threshold'].includes(l.rule.how),
    objection: unit.value.own && l.points < 0,
    points: props.of.judges && !props.of.frozen && l.rule.how === 'hand',
  }
  return (['pledge', 'objection', 'points'] as const).filter((what) => may[what])
}
const saying = ref<{ title: string; said: Said }>()
function begin(l: Line, what: Said['what'], answers?: string) {
  const amount = { pledge: l.pledge ?? l.rule.target, upheld: -l.points, points: -100, objection: 0, rejected: 0 }[what]
  const said = { what, unit: score.value.unit, rule: l.rule.key, amount, words: '', answers }
  saying.value = { title: `${t(what)} · ${say(l.title)}`, said }
}
</script>

<template>
  <section class="card pile score">
    <h2 class="row"><span class="grow">{{ score.name }}</span><b class="total num">{{ score.unrated ? '—' : score.points / 100 }}</b></h2>
    <p v-if="score.unrated" class="soft">{{ t('unrated') }}</p>
    <MonthCards :cards="score.cards" large />
    <p class="soft small">{{ t('cards') }}</p>
    <LateChanges v-if="unit.today != null" :id="of.head.id" :unit="score.unit" :today="unit.today" />
    <div v-for="(item, i) in score.items" :key="i">
      <h3 class="row">
        <span class="grow">{{ item.title }}</span><span class="num">{{ item.points / 100 }} / {{ item.full / 100 }}</span>
      </h3>
      <div v-for="l in item.lines" :key="l.rule.key" class="line">
        <p class="row">
          <button v-if="l.rows" type="button" class="bare blue" @click="open({ title: `${score.name} · ${say(l.title)}`, rows: l.rows })">
            {{ say(l.title) }} <b class="num">{{ l.value }}</b> ›
          </button>
          <span v-else>{{ say(l.title) }}</span>
          <span class="soft small why">{{ say(l.why) }}</span>
          <button v-for="what in offered(l)" :key="what" type="button" class="btn link" @click="begin(l, what)">{{ t(what) }}</button>
          <b class="num" :class="l.points < 0 ? 'red' : 'green'">{{ signed(l.points) }}</b>
        </p>
        <p v-for="e in entries(l)" :key="e.id" class="row small" :class="{ note: e.waits }">
          <span class="tag plain">{{ t(e.said.what) }} {{ amount(e.said) }}</span>
          <span class="wrap why">{{ e.said.words }} <span class="soft">{{ e.by }} {{ date(e.at) }}</span></span>
          <template v-if="e.waits && of.judges">
            <button type="button" class="btn" @click="begin(l, 'upheld', e.id)">{{ t('upheld') }}</button>
            <button type="button" class="btn" @click="begin(l, 'rejected', e.id)">{{ t('rejected') }}</button>
          </template>
          <b v-else-if="e.waits">{{ t('waits') }}</b>
        </p>
      </div>
    </div>
    <button type="button" class="bare blue" @click="open({ title: t('excused'), rows: unit.excused })">{{ t('excused') }} ›</button>
    <EntryForm v-if="saying" :id="of.head.id" v-bind="saying" @close="saying = undefined" @done="emit('changed')" />
  </section>
</template>

<style scoped>
.total { font-size: 30px; }
h3 { padding: 6px 8px; border-radius: 4px; background: var(--inset); }
.line { display: grid; gap: 6px; padding: 7px 8px; border-bottom: 1px solid var(--line); }
.why { flex: 1 1 200px; }
@media (max-width: 640px) {
  .line > p:first-child > :first-child { flex: 1; }
  .line > p:first-child .why { flex-basis: 100%; order: 1; }
}
</style>
