<script setup lang="ts">
// The time source is chosen, tried, and the clock compared.
import { ref, watch } from 'vue'
import { api, newKey } from '../shared/api'
import ClockCompare from '../shared/ClockCompare.vue'
import ClockSource from '../shared/ClockSource.vue'
import { t } from '../shared/i18n'
import { offset } from '../shared/clock'
import { useTask } from '../shared/resource'
import type { ClockMeasure, SetupState } from '../shared/types'

const props = defineProps<{ state: SetupState; code: string; errors: Record<string, string> }>()
const checked = defineModel<boolean>('checked', { required: true })
const source = defineModel<'' | 'ntp' | 'own'>('source', { required: true })
const server = defineModel<string>('server', { required: true })
const emit = defineEmits<{ again: [] }>()
const { busy, problem, run } = useTask()
const measured = ref<ClockMeasure | null>(null)
watch([source, server], () => {
  measured.value = null
  problem.value = ''
})
const probe = () => run(async () => {
  measured.value = await api.post('/setup/clock', { body: { code: props.code, server: server.value }, key: newKey(), anonymous: true })
})
</script>

<template>
  <div class="source">
    <ClockCompare :ok="state.clock_ok" :text="state.clock_text" />
    <ClockSource v-model:source="source" v-model:server="server" :error="errors.time_server">
      <button type="button" class="btn" :disabled="!server.trim() || busy" @click="probe">{{ t('clockset.try') }}</button>
    </ClockSource>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <p v-if="measured" role="status">{{ offset(measured.offset_ms, measured.uncertain_ms) }}</p>
    <p v-if="!state.clock_ok" class="note">
      {{ t('setup.clockHint') }}
      <button type="button" class="btn small" @click="emit('again')">{{ t('common.reload') }}</button>
    </p>
    <label class="check"><input v-model="checked" type="checkbox">{{ t('setup.clockOK') }}</label>
    <p v-if="errors.time_checked" class="error" role="alert">{{ errors.time_checked }}</p>
  </div>
</template>

<style scoped>
.source { display: grid; gap: 12px; }
</style>
