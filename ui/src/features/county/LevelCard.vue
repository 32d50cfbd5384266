<script setup lang="ts">
// Tells everybody when newer rules come into force by themselves, and lets the administrator put that off or do it now.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import type { County } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ county: County; mayChange: boolean }>()
const workbench = useWorkbench()
const sure = ref(false)
const { busy, problem, run } = useTask()
const plan = computed(() => props.county.level_plan)
const target = computed(() => plan.value?.level ?? props.county.next_level ?? 0)
/** Up to this level the previous release reads everything, so there is no week to wait and nothing to put off. */
const baselineLevel = 5
const final = computed(() => target.value > baselineLevel)
const change = (request: () => Promise<unknown>) => run(async () => {
  await request()
  sure.value = false
  workbench.tick++ // The page and the line above it load again.
})
const raise = () => change(() => api.put('/county/level', { body: { level: props.county.next_level! } }))
const postpone = () => change(() => api.post('/county/level/postpone'))
</script>

<template>
  <section v-if="mayChange ? target : plan" class="card level">
    <h2>{{ t('newrules.title') }}</h2>
    <template v-if="plan">
      <p aria-live="polite"><b>{{ plan.text }}</b></p>
      <p v-for="wait in plan.waits" :key="wait.reason" class="amber">▲ {{ wait.text }}</p>
      <p v-if="final" class="soft">{{ t(county.joined ? 'newrules.county' : 'newrules.alone') }}</p>
    </template>
    <p v-if="mayChange && plan?.may_postpone">
      <button type="button" class="btn" :disabled="busy" @click="postpone">{{ t('newrules.postpone') }}</button>
    </p>
    <p v-else-if="mayChange && plan && final" class="soft">{{ t('newrules.elsewhere') }}</p>
    <template v-if="mayChange && county.next_level">
      <label class="sure"><input v-model="sure" type="checkbox"> {{ t('newrules.sure') }}</label>
      <p>
        <button type="button" class="btn main" :disabled="!sure || busy" @click="raise">{{ t('newrules.raise') }}</button>
      </p>
    </template>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </section>
  <p v-else-if="mayChange && county.level" class="soft" role="status">{{ t('newrules.inForce', { n: county.level }) }}</p>
</template>

<style scoped>
.level { display: grid; gap: 10px; }
.sure { display: flex; gap: 8px; align-items: center; }
</style>
