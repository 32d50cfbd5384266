<script setup lang="ts">
import { computed } from 'vue'
import ColumnChart from './ColumnChart.vue'
import type { Section } from './feed'
import { t } from './i18n'
import WallPanel from './WallPanel.vue'

const props = defineProps<{ section: Section }>()
const columns = computed(() => props.section.trend.map((d, i, all) => ({
  n: d.unknown ? undefined : d.reported,
  name: d.date,
  look: i === all.length - 1 ? 'now' : '',
})))
const sum = (key: 'reported' | 'closed') => props.section.trend.reduce((n, d) => n + d[key], 0)
</script>

<template>
  <WallPanel :title="t('wall.trend.title')" :note="t('wall.trend.sums', { n: sum('reported'), closed: sum('closed') })" class="trend">
    <ColumnChart :columns="columns" />
  </WallPanel>
</template>
