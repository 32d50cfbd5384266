<script setup lang="ts">
// Tells the desk what is not being sent since a restore or a seat move, and lets it resume.
import { api } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'
import { t } from './words'

const workbench = useWorkbench()
const { busy, problem, run } = useTask()
const resume = () => run(async () => {
  await api.post('/sends/resume')
  workbench.tick++
  await workbench.load()
})
</script>

<template>
  <p class="row" role="alert">
    <span class="grow">▲ {{ workbench.bench?.held_sends }}</span>
    <span v-if="problem" class="red">{{ problem }}</span>
    <button type="button" class="btn" :disabled="busy" @click="resume">{{ t('resume') }}</button>
  </p>
</template>

<style scoped>
.grow { flex-basis: 18em; }
</style>
