<script setup lang="ts">
// The week, where it burns and who is late. Every figure opens its matters.
import { computed, ref, watch } from 'vue'
import { api } from '../../shared/api'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import WhatNext from '../../kit/WhatNext.vue'
import { lazy } from '../../shared/pending'
import { onPhone } from '../../shared/place'
import { useResource } from '../../shared/resource'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import AsOf from '../../shared/AsOf.vue'
import BarList from '../../shared/BarList.vue'
import { provideBehind, type Value } from '../../shared/behind'
import FigureTile from './FigureTile.vue'
import HourGrid from './HourGrid.vue'
import LateTable from './LateTable.vue'
import LoadMap from './LoadMap.vue'
import RowsDialog from '../../shared/RowsDialog.vue'
import { t } from './words'

// The phone shows approvals as cards of its own, above this view.
const ApprovalsCard = lazy(() => import('../../inbox/ApprovalsCard.vue'))
const session = useSession()
const workbench = useWorkbench()
const behind = provideBehind('leader')
const of = ref('')
const { data, problem, load } = useResource(() => api.get('/leader', { query: { of: of.value } }), [of, () => workbench.tick])
const townships = ref<Value[]>([])
watch(data, (page) => {
  if (page?.scope.county) townships.value = page.places.filter((p) => !p.unknown).map((p) => p.open)
})
const quiet = computed(() => data.value?.week.every((w) => w.days.every((n) => !n)) && data.value.now.every((v) => !v.n))
const tones: Record<string, string> = { overdue: 'red', emergencies: 'red', awaiting: 'amber' }
const tall = (n: number, days: number[]) => ({ height: `${2 + (30 * n) / Math.max(1, ...days)}px` })
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <div v-else class="pile glance">
    <div class="row first">
      <span v-if="townships.length" class="field">
        <select v-model="of" :aria-label="t('township')">
          <option value="">{{ t('county') }}</option>
          <option v-for="p in townships" :key="p.code" :value="p.code">{{ p.title }}</option>
        </select>
      </span>
      <AsOf :scope="data.scope" />
    </div>
    <EmptyState v-if="quiet && !onPhone" class="card" :text="t('quiet')"><WhatNext :matters="session.runsDesk" /></EmptyState>
    <div class="tiles">
      <FigureTile v-for="w in data.week" :key="w.value.code" :value="w.value" :title="t('thisWeek', { what: w.value.title })">
        <span class="days"><i v-for="(n, i) in w.days" :key="i" :class="{ last: i < 7 }" :style="tall(n, w.days)" /></span>
      </FigureTile>
      <FigureTile v-for="v in data.now" :key="v.code" :value="v" :tone="tones[v.code]" />
    </div>
    <ApprovalsCard v-if="!onPhone && session.has('leader', 'county_officer')" />
    <div class="panels">
      <section class="card pile"><h2>{{ t('where') }}</h2><LoadMap :places="data.places" /></section>
      <div class="beside">
        <section class="card pile"><h2>{{ t('whoLate') }}</h2><LateTable :late="data.late" /></section>
        <section class="card pile">
          <h2>{{ t('rising') }} <small class="soft">{{ t('againstFour') }}</small></h2>
          <BarList :bars="data.rising" :empty="t('nothingRises')" />
        </section>
      </div>
    </div>
    <h2>{{ t('quality') }} <small class="soft">{{ t('fourWeeks') }}</small></h2>
    <div class="tiles"><FigureTile v-for="v in data.rates" :key="v.code" :value="v" /></div>
    <div class="panels">
      <section class="card pile">
        <h2>{{ t('when') }} <small class="soft">{{ t('fourWeeks') }}</small></h2>
        <HourGrid :hours="data.hours" />
      </section>
      <section class="card pile">
        <h2>{{ t('mediators') }} <small class="soft">{{ t('quarter') }}</small></h2>
        <BarList :bars="data.mediators" />
      </section>
    </div>
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="behind = null" />
</template>

<style scoped src="./panels.css" />
<style scoped>
.first { min-height: 36px; }
.beside { display: grid; gap: 12px; }
small { font-weight: 400; }
.days { display: flex; flex: 0 1 90px; gap: 2px; align-items: flex-end; margin-bottom: 4px; }
.days i { flex: 1; border-radius: 1px; background: var(--brand); }
.days .last { background: var(--line); }
</style>
