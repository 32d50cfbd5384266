<script setup lang="ts">
// Why a count of today differs from the frozen one, matter by matter.
import { api } from '../../shared/api'
import { href } from '../../shared/place'
import LoadState from '../../kit/LoadState.vue'
import { useResource } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ id: string; unit: string; today: number }>()
const { data, problem, load } = useResource(() =>
  api.get('/assessments/{id}/changes', { path: { id: props.id }, query: { unit: props.unit } }))
</script>

<template>
  <div class="note changes">
    <b>{{ t('today', { n: today / 100 }) }}</b>
    <LoadState v-if="!data" :problem="problem" @retry="load" />
    <p v-for="c in data?.items" :key="c.row.id + c.figure" class="row small num">
      <a :href="href(`r/${c.row.id}`)">{{ c.row.number || c.row.heading }}</a> {{ c.figure }} {{ c.was }} → {{ c.is }}
    </p>
    <p v-if="data?.others" class="small">{{ t('others', { n: data.others }) }}</p>
  </div>
</template>
