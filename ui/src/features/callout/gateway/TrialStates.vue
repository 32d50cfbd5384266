<script setup lang="ts">
// What became of the last trial of each way. A receipt comes later than the provider's answer, so this keeps asking.
import { onBeforeUnmount } from 'vue'
import { api } from '../../../shared/api'
import { dateTime } from '../../../shared/i18n'
import { useResource } from '../../../shared/resource'
import { t } from './words'

const props = defineProps<{ busy: boolean }>()
const { data, problem, load } = useResource(() => api.get('/gateway/trial'), [() => props.busy])
const tones = { waiting: 'soft', handed_over: 'blue', delivered: 'green', unknown: 'amber', refused: 'red' }
const timer = setInterval(() => {
  if (!document.hidden && data.value?.items.some((m) => m.state !== 'delivered' && m.state !== 'refused')) void load()
}, 5000)
onBeforeUnmount(() => clearInterval(timer))
</script>

<template>
  <p v-for="m in data?.items" :key="m.way" class="wrap">
    {{ t('lastTrial', { way: t(`way.${m.way}`), at: dateTime(m.at ?? 0) }) }} <b :class="tones[m.state]">{{ m.words }}</b>
  </p>
  <p v-if="data?.items.length" class="soft small">{{ t('receipts') }}</p>
  <p v-if="problem" class="error">{{ problem }}</p>
</template>
