<script setup lang="ts">
// The brief of a week, month, quarter or year. Every figure opens its matters.
import { computed, ref, watch } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PrintButton from '../../kit/PrintButton.vue'
import WhatNext from '../../kit/WhatNext.vue'
import { api } from '../../shared/api'
import AsOf from '../../shared/AsOf.vue'
import { useBehind, type Schemas } from '../../shared/behind'
import { lang } from '../../shared/i18n'
import { line } from '../../shared/live'
import { lazy } from '../../shared/pending'
import { chosen, onPhone } from '../../shared/place'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import BriefFigures from './BriefFigures.vue'
import BriefMatters from './BriefMatters.vue'
import BriefOnWall from './BriefOnWall.vue'
import BriefPlaces from './BriefPlaces.vue'
import DecisionDialog, { type Decision } from './DecisionDialog.vue'
import FigureTile from './FigureTile.vue'
import { useMinutes } from './minutes'
import RemarksDialog from './RemarksDialog.vue'
import { t, tones } from './words'

// The phone shows approvals as cards of its own.
const ApprovalsCard = lazy(() => import('../../inbox/ApprovalsCard.vue'))
const props = defineProps<{ changes: number }>()
const session = useSession()
const open = useBehind()
const spans = ['week', 'month', 'quarter', 'year'] as const
const period = chosen('brief/period', 'week')
const of = chosen('brief/of', '')
const query = computed(() => ({ period: period.value, of: of.value }))
const { data, problem, load } = useResource(
  () => api.get('/brief', { query: query.value }), [query, useMinutes(), () => props.changes, () => line.value?.zh])
const townships = chosen<Schemas['BriefPlace'][]>('brief/townships', [])
watch(data, (brief) => {
  if (brief?.scope.county) townships.value = brief.places.filter((p) => p.code !== brief.scope.of && !p.unknown)
})
const file = (as: string) => `/api/v1/brief/${as}?${new URLSearchParams({ of: of.value, period: data.value?.period.id ?? '' })}`
const standsNow = computed(() => Boolean(data.value?.overdue.rows))
const quiet = computed(() => data.value && !data.value.period.later && data.value.totals.every((f) => !f.now.n && !f.before?.n))

const decision = ref<Decision>()
const writing = ref(false)
const decided = ref('')
watch(query, () => { decided.value = '' })
/** The tick comes with the list that has the decision, and only on the brief on which it was made. */
async function changed(outcome = '') {
  const asked = query.value
  decision.value = undefined
  writing.value = false
  decided.value = ''
  await load()
  if (query.value === asked) decided.value = outcome
}
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <div v-else class="pile brief">
    <ApprovalsCard v-if="!onPhone && session.has('leader', 'county_officer')" />
    <div class="row">
      <h2>{{ data.period.title }}</h2>
      <button type="button" class="btn" :aria-label="t('earlier')" @click="period = data.period.earlier">‹</button>
      <button type="button" class="btn" :aria-label="t('later')" :disabled="!data.period.later" @click="period = data.period.later ?? ''">
        ›
      </button>
      <span class="field">
        <select :value="data.period.span" :aria-label="t('brief.span')" @change="period = ($event.target as HTMLSelectElement).value">
          <option v-for="s in spans" :key="s" :value="s">{{ t(`brief.${s}`) }}</option>
        </select>
      </span>
      <span v-if="townships.length" class="field">
        <select v-model="of" :aria-label="t('township')">
          <option value="">{{ t('county') }}</option>
          <option v-for="p in townships" :key="p.code" :value="p.code">{{ p.name }}</option>
        </select>
      </span>
      <template v-if="!onPhone">
        <span class="grow" />
        <PrintButton :href="file('paper')" :word="file('docx')" main />
      </template>
    </div>
    <EmptyState v-if="quiet && !onPhone" class="card" :text="t('quiet')"><WhatNext :matters="session.runsDesk" /></EmptyState>
    <section class="card pile">
      <p class="summary">{{ data.summary.join(lang === 'zh' ? '' : ' ') }}</p>
      <AsOf :scope="data.scope" />
      <BriefOnWall v-if="data.wall && data.own && !onPhone" :wall="data.wall" @changed="load" />
    </section>
    <div v-for="(figures, i) in [data.totals, data.rates].filter((all) => all.length)" :key="i" class="tiles">
      <FigureTile v-for="f in figures" :key="f.now.code" :value="f.now" :tone="tones[f.now.code]">
        <template v-if="f.before" #below>{{ data.period.before }} {{ f.before.text }}</template>
      </FigureTile>
    </div>
    <BriefMatters
      v-if="standsNow" :title="t('brief.overdue')" :list="data.overdue" :empty="t('nobodyLate')" :state="t('brief.late')"
      :decides="data.own" @decide="decision = $event"
    />
    <BriefMatters
      :title="t('brief.supervised')" :list="data.supervised" :empty="t('brief.noDecisions')" :state="t('brief.progress')"
    >
      <button v-if="data.own && standsNow" type="button" class="btn" @click="decision = {}">{{ t('brief.addDecision') }}</button>
      <span v-if="decided" class="green" role="status">✓ {{ decided }}</span>
    </BriefMatters>
    <BriefMatters
      v-if="data.difficult.total" :title="t('brief.difficult')" :list="data.difficult" :state="t('brief.progress')"
      :decides="data.own" @decide="decision = $event"
    />
    <section v-if="data.recurring.length" class="card pile">
      <h3>{{ t('brief.recurring') }} <small class="soft">{{ data.recurring[0].says }}</small></h3>
      <p v-for="v in data.recurring" :key="v.rows" class="row recurring">
        <button type="button" class="bare grow" @click="open(v)">{{ v.title }} <b class="num">{{ v.text }}</b></button>
        <button
          v-if="data.own && standsNow" type="button" class="btn" :aria-label="`${t('figure.supervise')} ${v.title}`"
          @click="decision = { text: t('brief.lookInto', { what: v.title }) }"
        >
          {{ t('figure.supervise') }}
        </button>
      </p>
    </section>
    <div v-if="data.channels.length" class="panels">
      <BriefFigures :title="t('brief.channels')" :figures="data.channels" :before="data.period.before" />
      <BriefFigures v-if="data.topics.length" :title="t('brief.topics')" :figures="data.topics" :before="data.period.before" />
    </div>
    <section v-if="data.own || data.remarks" class="card pile">
      <div class="row">
        <h3 class="grow">{{ t('brief.remarks') }}</h3>
        <button v-if="data.own" type="button" class="btn" @click="writing = true">{{ t('brief.write') }}</button>
      </div>
      <p v-if="data.remarks" class="remarks">{{ data.remarks }}</p>
      <p v-if="data.earlier_remarks" class="soft wrap">{{ t('brief.earlierRemarks', { text: data.earlier_remarks }) }}</p>
    </section>
    <BriefPlaces v-if="data.places.length" :brief="data" />
    <DecisionDialog v-if="decision" :decision="decision" @close="decision = undefined" @done="changed" />
    <RemarksDialog v-if="writing" :period="data.period" @close="writing = false" @done="changed" />
  </div>
</template>

<style scoped src="./panels.css" />
<style scoped>
.summary { font-size: 17px; line-height: 1.7; }
.remarks { white-space: pre-wrap; overflow-wrap: anywhere; }
small { font-weight: 400; }
</style>
