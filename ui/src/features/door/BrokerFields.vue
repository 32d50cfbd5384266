<script setup lang="ts">
// The MQTT broker to which the box subscribes for a sensor platform.
import TextField from '../../forms/TextField.vue'
import LinesField from './LinesField.vue'
import type { Settings } from './presets'
import { t } from './words'

defineProps<{ errors: Record<string, string> }>()
const s = defineModel<Settings>({ required: true })
const open = !!(s.value.mqtt_address || s.value.mqtt_topics?.length)
</script>

<template>
  <details :open="open">
    <summary>{{ t('signals.broker') }}</summary>
    <div class="across">
      <TextField v-model="s.mqtt_address" :label="t('signals.address')" example="mqtt://192.168.1.20:1883" :problem="errors.mqtt_address" />
      <TextField v-model="s.mqtt_user" :label="t('signals.user')" :problem="errors.mqtt_user" />
      <TextField v-model="s.mqtt_password" type="password" :label="t('signals.password')" :problem="errors.mqtt_password" />
      <TextField v-model="s.mqtt_client" :label="t('signals.client')" :problem="errors.mqtt_client" />
    </div>
    <div class="across">
      <LinesField v-model="s.mqtt_topics" :label="t('signals.topics')" example="sensors/+/up" :problem="errors.mqtt_topics" />
      <label class="field">
        {{ t('signals.root') }}
        <textarea v-model="s.mqtt_root" rows="2" placeholder="-----BEGIN CERTIFICATE-----" :aria-invalid="!!errors.mqtt_root" />
        <small v-if="errors.mqtt_root" class="error">{{ errors.mqtt_root }}</small>
      </label>
    </div>
  </details>
</template>

<style scoped src="./door.css" />
<style scoped>
.across { margin-top: 12px; }
</style>
