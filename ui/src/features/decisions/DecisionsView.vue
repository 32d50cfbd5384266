<script setup lang="ts">
// What boxes did apart and a person must decide, as cards; each choice is a
// step on the matter.
import { computed, ref } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import StepDialog from '../../forms/StepDialog.vue'
import RadioGroup from '../../kit/RadioGroup.vue'
import { dateTime } from '../../shared/i18n'
import { lost } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { useDecisions } from '../../shared/stores/decisions'
import { useWorkbench } from '../../shared/stores/workbench'
import { useAgain } from './again'
import DecisionCard from './DecisionCard.vue'
import LostCard from './LostCard.vue'
import { t, type Key } from './words'

const causes = ['late', 'refused'] as const
const decisions = useDecisions()
const workbench = useWorkbench()
const { data, problem, trace, forbidden, load } = useResource(decisions.load, [() => workbench.tick])
const { form, problem: refused, again } = useAgain()
const cause = ref('')
const count = (c: string) => data.value?.items.filter((d) => !c || d.cause === c).length ?? 0
const shown = computed(() => data.value?.items.filter((d) => !cause.value || d.cause === cause.value) ?? [])

function decided() {
  form.value = null
  void load()
}
const filters = computed(() => [
  { value: '', text: `${t('decide.all')} ${count('')}` },
  ...causes.map((c) => ({ value: c, text: `${t(`cause.${c}` as Key)} ${count(c)}` })),
])
</script>

<template>
  <PageHead :title="t('nav.decisions')" :hint="t('decide.hint')" about="offline">
    <span v-if="data" class="soft small">{{ t('common.asof') }} <time>{{ dateTime(data.as_of) }}</time></span>
    <RadioGroup v-if="data?.items.length" v-model="cause" segmented :label="t('search.narrow')" :choices="filters" />
  </PageHead>
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :forbidden="forbidden" @retry="load" /></div>
  <div v-else class="stack">
    <p v-if="problem || lost" class="note" role="status">▲ {{ t('decide.stale', { time: dateTime(data.as_of) }) }} {{ problem }}</p>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <LostCard v-for="l in data.county" :key="l.id" :lost="l" @done="decided" />
    <EmptyState v-if="!data.items.length && !data.county.length" class="card" :text="`✓ ${t('decide.none')}`" />
    <EmptyState v-else-if="data.items.length && !shown.length" class="card" :text="t('list.none')">
      <button type="button" class="btn" @click="cause = ''">{{ t('list.clear') }}</button>
    </EmptyState>
    <DecisionCard
      v-for="d in shown"
      :key="d.record.id + d.cause"
      :decision="d"
      :href="`/app/r/${d.record.id}`"
      @done="decided"
      @form="(c, s) => again(d, c, s)"
    />
    <p v-if="data.more" class="soft">{{ t('decide.more') }}</p>
  </div>
  <StepDialog v-if="form" v-bind="form" @done="decided" @close="form = null" />
</template>

<style scoped>
.stack { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap); }
</style>
