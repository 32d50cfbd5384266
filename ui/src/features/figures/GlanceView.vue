<script setup lang="ts">
// A leader's first look on the phone: this week, what stands now, and who is late. Every figure opens its matters.
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import AsOf from '../../shared/AsOf.vue'
import { provideBehind } from '../../shared/behind'
import { href } from '../../shared/place'
import { useResource } from '../../shared/resource'
import RowsDialog from '../../shared/RowsDialog.vue'
import { useWorkbench } from '../../shared/stores/workbench'
import FigureTile from './FigureTile.vue'
import LateTable from './LateTable.vue'
import { t, tones } from './words'

const workbench = useWorkbench()
const behind = provideBehind('leader')
const { data, problem, load } = useResource(() => api.get('/leader'), [() => workbench.tick])
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <div v-else class="pile glance">
    <AsOf :scope="data.scope" />
    <div class="tiles">
      <FigureTile v-for="w in data.week" :key="w.value.code" :value="w.value" :title="t('thisWeek', { what: w.value.title })" />
      <FigureTile v-for="v in data.now" :key="v.code" :value="v" :tone="tones[v.code]" />
    </div>
    <section class="card pile"><h2>{{ t('whoLate') }}</h2><LateTable :late="data.late" /></section>
    <a class="btn" :href="href('brief')">{{ t('brief.open') }}</a>
  </div>
  <RowsDialog v-if="behind" :behind="behind" @close="behind = null" />
</template>

<style scoped src="./panels.css" />
