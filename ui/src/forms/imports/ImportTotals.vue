<script setup lang="ts">
// The sums of a list, to be held against those of the system that it comes from.
import type { Import } from '../../shared/types'
import { t } from './words'

type Totals = NonNullable<Import['totals']>
defineProps<{ totals: Totals }>()
const yuan = (fen: number) => (fen / 100).toLocaleString('zh-CN', { minimumFractionDigits: 2 })
</script>

<template>
  <dl class="totals">
    <template v-if="totals.open + totals.ended">
      <dt>{{ t('totals.standing') }}</dt>
      <dd>{{ t('totals.open') }} <b class="num">{{ totals.open }}</b> · {{ t('totals.ended') }} <b class="num">{{ totals.ended }}</b></dd>
    </template>
    <template v-if="totals.types.length">
      <dt>{{ t('totals.types') }}</dt>
      <dd><span v-for="c in totals.types" :key="c.title">{{ c.title }} <b class="num">{{ c.count }}</b></span></dd>
    </template>
    <template v-if="totals.years.length">
      <dt>{{ t('totals.years') }}</dt>
      <dd><span v-for="c in totals.years" :key="c.title">{{ c.title }} <b class="num">{{ c.count }}</b></span></dd>
    </template>
    <template v-for="s in totals.sums" :key="s.title">
      <dt>{{ s.title }}</dt>
      <dd>{{ t('totals.sum') }} <b class="num">{{ yuan(s.sum) }}</b></dd>
    </template>
    <template v-if="totals.out.length">
      <dt>{{ t('totals.out') }}</dt>
      <dd><span v-for="c in totals.out" :key="c.title">{{ c.title }} <b class="num">{{ c.count }}</b></span></dd>
    </template>
  </dl>
</template>

<style scoped>
.totals { display: grid; grid-template-columns: max-content 1fr; gap: 4px 16px; margin: 0; }
.totals dd { display: flex; flex-wrap: wrap; gap: 2px 16px; margin: 0; }
</style>
