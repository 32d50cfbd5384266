<script setup lang="ts">
// The button that stores what the trial shows. Wrong rows never hold up the others.
import { computed } from 'vue'
import { mustAnswer, type Trial } from './trial'
import { t } from './words'

const props = defineProps<{ trial: Trial; label?: string }>()
const { busy, commit } = props.trial
const job = computed(() => props.trial.job.value!)
const rows = computed(() => job.value.totals?.rows ?? 0)
const wrong = computed(() => job.value.counts?.wrong ?? 0)
const text = computed(() => {
  if (wrong.value) return t('trial.commitRest', { n: rows.value, wrong: wrong.value })
  return rows.value ? t('trial.commit', { n: rows.value }) : t('trial.commitNone')
})
</script>

<template>
  <span v-if="mustAnswer(job)" class="amber">▲ {{ t('trial.answerFirst') }}</span>
  <template v-else-if="job.state === 'checked' || wrong && rows">
    <span v-if="job.counts?.doubtful && !label" class="amber">▲ {{ t('trial.doubtfulToo', { n: job.counts.doubtful }) }}</span>
    <button type="button" class="btn" :class="{ main: !wrong }" :disabled="busy" @click="commit">{{ label ?? text }}</button>
  </template>
</template>
