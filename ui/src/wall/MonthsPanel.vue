<script setup lang="ts">
// Twelve months of work, month by month. A young box has weeks or days.
import { computed, inject } from 'vue'
import ColumnChart from './ColumnChart.vue'
import { t } from './i18n'
import { feedKey } from './keys'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const year = computed(() => data.outlook!.year!)
const columns = computed(() => year.value.trend.map((d, i, all) => ({
  n: d.unknown ? undefined : d.reported,
  name: year.value.step === 'month' ? t('wall.months.at', { n: Number(d.date.slice(0, 2)) }) : d.date,
  look: i === all.length - 1 ? 'now' : '',
})))
</script>

<template>
  <WallPanel :title="t(`wall.months.${year.step}`)" class="months"><ColumnChart :columns="columns" /></WallPanel>
</template>
