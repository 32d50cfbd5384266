<script setup lang="ts">
// Today as a strip: what came in, hour by hour.
import { computed, inject } from 'vue'
import { serverNow } from '../shared/live'
import ColumnChart from './ColumnChart.vue'
import { t } from './i18n'
import { feedKey } from './keys'
import { clockHour } from './care'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const hour = computed(() => Math.floor(clockHour(serverNow.value)))
const columns = computed(() => Array.from({ length: 24 }, (_, h) => ({
  n: h <= hour.value ? data.outlook?.hours[h] : undefined,
  name: t('wall.hours.at', { n: h }),
  look: h === hour.value ? 'now' : '',
})))
</script>

<template>
  <WallPanel :title="t('wall.hours.title')" class="hours"><ColumnChart :columns="columns" /></WallPanel>
</template>
