<script setup lang="ts">
// What waits for a leader beside matters: objections, rewards, a report to sign.
import { api } from '../../shared/api'
import { chosen, href, onPhone } from '../../shared/place'
import { useResource } from '../../shared/resource'
import { t } from './words'

const { data, problem } = useResource(async () => {
  const [assessments, rewards, reports] = await Promise.all([api.get('/assessments'), api.get('/rewards'), api.get('/reports')])
  return {
    objected: assessments.items.filter((a) => a.objections),
    drawn: rewards.items.filter((m) => m.waits),
    unsigned: reports.items.slice(1, 2).filter((m) => m.state === 'draft' && !onPhone),
  }
})
const assessment = chosen('assessment', '')
const rewards = chosen('rewards', '')
</script>

<template>
  <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  <p v-else-if="data" class="row">
    <a v-for="a in data.objected" :key="a.id" class="btn" :href="href('assessment')" @click="assessment = a.id">
      {{ t('objections', { n: a.objections }) }} ›
    </a>
    <a v-for="m in data.drawn" :key="m.month" class="btn" :href="href('rewards')" @click="rewards = m.month">
      {{ t('toApprove', { month: m.month }) }} ›
    </a>
    <a v-for="m in data.unsigned" :key="m.month" class="btn" :href="href('reports')">{{ t('toSign', { month: m.month }) }} ›</a>
  </p>
</template>
