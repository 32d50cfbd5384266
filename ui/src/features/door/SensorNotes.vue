<script setup lang="ts">
// What a reading alone does not say: the rain of other periods, that it is old, or that the device cannot be relied on.
import type { Schemas } from '../../shared/behind'
import { shortTime } from '../../shared/format'
import { t } from './words'

defineProps<{ sensor: Schemas['SensorState'] }>()
const old = 10 * 60_000
</script>

<template>
  <p v-if="sensor.sums" class="num">{{ sensor.sums.join(' · ') }}</p>
  <p v-if="sensor.measured_at && sensor.heard_at - sensor.measured_at > old" class="soft">
    {{ t('measuredAt', { time: shortTime(sensor.measured_at) }) }}
  </p>
  <p v-if="sensor.fault" class="note">▲ {{ t('faultReading', { reading: sensor.fault }) }}</p>
  <p v-if="sensor.untested" class="note">▲ {{ t('untestedNote') }}</p>
  <p v-else-if="sensor.unmeasured" class="note">▲ {{ t('unmeasuredNote') }}</p>
</template>
