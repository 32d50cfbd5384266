<script setup lang="ts">
// The last seven days against the seven before.
import { computed, inject } from 'vue'
import ColumnChart from './ColumnChart.vue'
import { t } from './i18n'
import { feedKey } from './keys'
import { dayName } from './text'
import WallPanel from './WallPanel.vue'

const { data } = inject(feedKey)!
const days = computed(() => data.outlook!.week)
const sums = computed(() => (['reported', 'closed'] as const).map((key) => {
  const from = (first: number) => days.value.slice(first, first + 7).reduce((n, d) => n + d[key], 0)
  return { key, n: from(7), before: from(0) }
}))
const compared = computed(() => sums.value.some((s) => s.before))
const known = (i: number) => (days.value[i].unknown ? undefined : days.value[i].reported)
const columns = computed(() => Array.from({ length: 7 }, (_, i) => ({
  n: known(7 + i),
  behind: compared.value ? known(i) : undefined,
  name: t('wall.week.day', { day: dayName(data.server_time! - (6 - i) * 86_400_000) }),
  look: i === 6 ? 'now' : '',
})))
</script>

<template>
  <WallPanel :title="t('wall.week.title')" class="week">
    <template v-if="compared" #aside>
      <span><i class="key" /> {{ t('wall.week.now') }}</span><span><i class="key behind" /> {{ t('wall.week.earlier') }}</span>
    </template>
    <div class="sums">
      <p v-for="s in sums" :key="s.key">
        <span>{{ t(`wall.week.${s.key}`) }}</span><b>{{ s.n }}</b>
        <span v-if="compared" class="soft">{{ t('wall.week.earlier') }} {{ s.before }}</span>
      </p>
    </div>
    <ColumnChart :columns="columns" />
  </WallPanel>
</template>
