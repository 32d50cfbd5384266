<script setup lang="ts">
// An input of a step whose choices the box has listed, with the phone's own control.
import { computed } from 'vue'
import { chosen } from '../shared/asks'
import { say } from '../shared/i18n'
import type { useStep } from '../shared/step'
import type { Ask } from '../shared/types'

const props = defineProps<{ ask: Ask; step: ReturnType<typeof useStep> }>()
const at = computed({ get: () => chosen(props.ask, props.step.inputs.value), set: (n) => props.step.choose(props.ask, n) })
const problem = computed(() => props.step.errors.value[props.ask.key])
</script>

<template>
  <div class="field" :class="{ 'is-error': problem }">
    <label :for="`p-${ask.key}`">{{ say(ask.title) }}</label>
    <select :id="`p-${ask.key}`" v-model="at">
      <option v-for="(c, n) in ask.choices" :key="n" :value="n">{{ c.title }}</option>
    </select>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>
