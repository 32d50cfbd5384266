<script setup lang="ts">
// What the box holds its clock against: a time server, which it asks and
// measures, or its own clock, which people compare.
import FormField from '../kit/FormField.vue'
import RadioGroup from '../kit/RadioGroup.vue'
import { t } from './i18n'

defineProps<{ error?: string }>()
const source = defineModel<'' | 'ntp' | 'own'>('source', { required: true })
const server = defineModel<string>('server', { required: true })
</script>

<template>
  <div class="choice">
    <p><b>{{ t('setup.source') }}</b></p>
    <RadioGroup
      v-model="source" :label="t('setup.source')"
      :choices="[{ value: 'ntp', text: t('clockset.ntp') }, { value: 'own', text: t('clockset.own') }]"
    />
    <FormField v-if="source === 'ntp'" :label="t('clockset.server')" control="c-server" :error="error">
      <div class="row ask">
        <input id="c-server" v-model="server" class="input" maxlength="260" placeholder="10.1.2.3" autocomplete="off">
        <slot />
      </div>
      <p class="soft small">{{ t('clockset.ntpHint') }}</p>
    </FormField>
    <p v-else-if="source === 'own'" class="soft small">{{ t('clockset.ownHint') }}</p>
  </div>
</template>

<style scoped>
.choice { display: grid; gap: 10px; }
.ask .input { max-width: 340px; }
</style>
