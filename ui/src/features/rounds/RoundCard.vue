<script setup lang="ts">
// One plan in its period: who has not reported, what was found and how far that has got, who was where.
import { computed } from 'vue'
import { shortTime } from '../../shared/i18n'
import type { components } from '../../shared/schema'
import TrainingFacts from './TrainingFacts.vue'
import { t } from './words'

const props = defineProps<{ round: components['schemas']['Round'] }>()
const silent = computed(() => props.round.units.filter((u) => u.left.length))
const done = computed(() => props.round.units.flatMap((u) => u.done.map((d) => ({ ...d, unit: u.name }))).sort((a, b) => b.at - a.at))
const found = computed(() => [...new Map(done.value.flatMap((d) => d.found.map((f) => [f.id, { ...f, unit: d.stop || d.unit }]))).values()])
/** What firms have owned up to in their self-checks. It opens no hazard; the inspector looks there first. */
const admitted = computed(() => [...new Map(done.value.filter((d) => !d.by && d.unmet).map((d) => [d.id, d])).values()])
const reported = computed(() => props.round.units.length - silent.value.length)
const zero = computed(() => props.round.units.filter((u) => !u.left.length && u.done.every((d) => d.zero)).length)
</script>

<template>
  <section class="card pile round">
    <div class="row">
      <span class="tag blue">{{ t(`type.${round.type}`) }}</span>
      <RouterLink class="wrap" :to="`/r/${round.id}`"><h2>{{ round.title }}</h2></RouterLink>
      <span class="grow soft">{{ t(`rhythm.${round.rhythm}`) }} {{ round.by ? t('by', { day: round.by }) : '' }}</span>
      <b class="num">{{ t('reported', { n: reported, all: round.units.length }) }}</b>
      <span v-if="round.type === 'campaign'" class="soft num">{{ t('zeros', { n: zero }) }}</span>
    </div>
    <TrainingFacts v-if="round.training" :training="round.training" :href="`/app/r/${round.id}`" />
    <p v-if="round.training" class="wrap">
      {{ t('attended', { n: done.length + round.training.attendees.length }) }}
      {{ [...done.map((d) => d.by), ...round.training.attendees].join(t('mark.and')) }}
      <RouterLink :to="`/r/${round.id}`">{{ t('attend') }}</RouterLink>
    </p>
    <progress :value="reported" :max="round.units.length || 1" :aria-label="round.title" />
    <p v-if="!round.units.length" class="note">{{ t('noTasks') }}</p>
    <div v-if="silent.length" class="chips silent">
      <b class="amber">▲ {{ t('silent') }}</b>
      <span v-for="u in silent" :key="u.code" class="tag" :title="u.left.join(t('mark.and'))">
        {{ u.name }}{{ u.left[0] ? t('mark.aside', { text: t('left', { n: u.left.length }) }) : '' }}
        <a v-if="u.phone" class="num" :href="`tel:${u.phone}`">{{ u.phone }}</a>
      </span>
    </div>
    <ul v-if="admitted.length" class="admitted">
      <li v-for="d in admitted" :key="d.id" class="row">
        <span class="tag red">▲ {{ t('unmet', { n: d.unmet ?? 0 }) }}</span> <b>{{ d.stop }}</b> <span class="grow wrap">{{ d.note }}</span>
      </li>
    </ul>
    <ul v-if="found.length" class="found">
      <li v-for="f in found" :key="f.id" class="row">
        <span class="tag" :class="f.open ? 'amber' : 'green'">{{ f.open ? '▲' : '✓' }} {{ f.state }}</span>
        <RouterLink class="wrap" :to="`/r/${f.id}`">{{ f.title }}</RouterLink>
        <span class="soft">{{ f.unit }}</span>
      </li>
    </ul>
    <details v-if="done.length">
      <summary>{{ t('checkIns') }}</summary>
      <ul>
        <li v-for="d in done" :key="d.id + d.unit" class="row">
          <RouterLink :to="`/r/${d.id}`"><time>{{ shortTime(d.at) }}</time></RouterLink>
          <b>{{ d.unit }} {{ d.stop }}</b>
          <span>{{ d.by ?? t('self') }}</span>
          <span v-if="d.near !== undefined" class="soft">{{ t(d.near ? 'near' : 'notNear') }}</span>
          <span class="grow soft wrap">{{ d.note || (d.zero && round.type !== 'training' ? t('nothingFound') : '') }}</span>
        </li>
      </ul>
    </details>
  </section>
</template>

<style scoped>
progress { width: 100%; height: 8px; }
ul { padding: 0; list-style: none; }
li { padding: 5px 0; border-top: 1px solid var(--line); }
summary { color: var(--brand); cursor: pointer; }
.silent .tag { border-color: var(--line); }
.round > .row > a { color: inherit; text-decoration: none; }
</style>
