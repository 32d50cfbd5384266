<script setup lang="ts">
// An input of a step whose choices the box has listed.
import { computed } from 'vue'
import FormField from '../kit/FormField.vue'
import RadioGroup from '../kit/RadioGroup.vue'
import { chosen } from '../shared/asks'
import { say, t } from '../shared/i18n'
import type { useStep } from '../shared/step'
import type { Ask } from '../shared/types'

const props = defineProps<{ ask: Ask; step: ReturnType<typeof useStep> }>()
const at = computed({ get: () => chosen(props.ask, props.step.inputs.value), set: (n) => props.step.choose(props.ask, n) })
const id = computed(() => `f-${props.ask.key}`)
const titles = computed(() => props.ask.choices!.map((c) => c.title))
const choices = computed(() => titles.value.map((text, value) => ({ value, text })))
/** A few short choices stand side by side. */
const segmented = computed(() => [2, 3].includes(titles.value.length) && titles.value.join('').replace(/[^ -~]/g, '..').length <= 30)
</script>

<template>
  <FormField :label="say(ask.title)" :control="segmented ? undefined : id" :error="step.errors.value[ask.key]">
    <RadioGroup v-if="segmented" :id="id" v-model="at" segmented :label="say(ask.title)" :choices="choices" />
    <select v-else :id="id" v-model="at" class="input">
      <option v-if="at < 0" :value="at" disabled>{{ t('input.choose') }}</option>
      <option v-for="c in choices" :key="c.value" :value="c.value">{{ c.text }}</option>
    </select>
  </FormField>
</template>
