<script setup lang="ts">
// Ended matters like this one, why they are alike and how they ended; guidance on
// such matters, and typical cases of the whole county.
import { computed } from 'vue'
import FoldCard from '../../kit/FoldCard.vue'
import type { Schemas } from '../../shared/behind'
import type { Row } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ cases: Schemas['SimilarCase'][]; guides: Row[]; library?: Row[]; open?: boolean }>()
const count = computed(() => props.cases.length + props.guides.length + (props.library?.length ?? 0))
const fen = 100
const yuan = (amount: number) => (amount / fen).toLocaleString('zh-CN')
</script>

<template>
  <FoldCard v-if="count" class="cases" :title="t('cases.title')" :count="count" :open="open || guides.length > 0">
    <template v-if="guides.length">
      <h2>{{ t('cases.guides') }}</h2>
      <ul>
        <li v-for="g in guides" :key="g.id"><RouterLink :to="`/r/${g.id}`">{{ g.title }}</RouterLink></li>
      </ul>
    </template>
    <template v-if="library?.length">
      <h2>{{ t('cases.library') }}</h2>
      <ul>
        <li v-for="c in library" :key="c.id">
          <RouterLink :to="`/r/${c.id}`">{{ c.title }}</RouterLink>
          <p class="soft">{{ c.kind_title }} · {{ c.custodian_name }}</p>
        </li>
      </ul>
    </template>
    <h2 v-if="cases.length && cases.length < count">{{ t('cases.title') }}</h2>
    <ul>
      <li v-for="c in cases" :key="c.row.id">
        <RouterLink :to="`/r/${c.row.id}`">{{ c.row.title || c.row.heading }}</RouterLink>
        <span v-if="c.typical" class="tag">{{ t('cases.typical') }}</span>
        <p class="soft">
          {{ c.row.custodian_name }} · {{ t('cases.year', { n: String(c.year) }) }}
          <template v-if="c.digest"> · {{ c.row.kind_title }}</template>
          <template v-else-if="c.days"> · {{ t('cases.days', { n: c.days }) }}</template>
        </p>
        <p>
          <b>{{ c.outcome }}</b>
          <template v-if="c.amount"> · {{ t(c.digest ? 'cases.about' : 'cases.amount', { n: yuan(c.amount) }) }}</template>
          <span v-if="c.performed" class="green"> · ✓ {{ t('cases.performed') }}</span>
          <span v-else-if="c.breached" class="amber"> · ▲ {{ t('cases.breached') }}</span>
        </p>
        <p v-if="c.terms">{{ c.terms }}</p>
        <p v-if="c.shared.length" class="soft">{{ t('cases.shared') }} <mark v-for="w in c.shared" :key="w">{{ w }}</mark></p>
      </li>
    </ul>
    <p v-if="cases.some((c) => c.amount)" class="soft examples">{{ t('cases.examples') }}</p>
  </FoldCard>
</template>

<style scoped>
.cases ul { display: grid; gap: 12px; margin: 0; padding: 0; list-style: none; }
.cases ul + h2 { margin-top: 14px; }
.cases p { margin-top: 2px; font-size: 14px; }
.cases .examples { margin-top: 12px; }
.cases .tag { margin-left: 8px; }
.cases mark { margin-right: 6px; }
</style>
