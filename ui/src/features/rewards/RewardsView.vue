<script setup lang="ts">
import { api } from '../../shared/api'
import { labelled } from '../../shared/i18n'
import { chosen } from '../../shared/place'
import LoadState from '../../kit/LoadState.vue'
import { useResource } from '../../shared/resource'
import RewardList from './RewardList.vue'
import { t } from './words'

const month = chosen('rewards', '')
const { data, problem, load } = useResource(async () => {
  const months = await api.get('/rewards')
  if (!months.items.some((m) => m.month === month.value)) month.value = months.items[0]?.month ?? ''
  return months
})
</script>

<template>
  <LoadState v-if="!data" :problem="problem" @retry="load" />
  <p v-else-if="!month" class="card soft">{{ t('noList') }}</p>
  <div v-else class="pile rewards">
    <p class="row">
      <span class="field">
        <select v-model="month" :aria-label="t('month')">
          <option v-for="m in data.items" :key="m.month" :value="m.month">{{ labelled(m.month, t(m.state)) }}</option>
        </select>
      </span>
    </p>
    <RewardList :key="month" :month="month" @changed="load" />
  </div>
</template>

<style scoped>
.rewards { max-width: 900px; }
</style>
