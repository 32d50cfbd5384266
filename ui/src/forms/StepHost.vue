<script setup lang="ts">
// Draws the open form of `useSteps`: the one that a feature has for the step, or the dialog that the catalogue describes.
import { computed } from 'vue'
import { slots } from './stepslots'
import StepDialog from './StepDialog.vue'
import type { Steps } from './useSteps'

const props = defineProps<{ steps: Steps }>()
const open = computed(() => {
  const [record, form] = [props.steps.record.value, props.steps.form.value]
  return record && form ? { record, action: form.action, given: form.given } : undefined
})
const own = computed(() => open.value && slots.find((slot) => slot.at === 'dialog' && slot.when?.(open.value!)))
</script>

<template>
  <component :is="own.view" v-if="open && own" :record="open.record" @done="steps.finish" @close="steps.close" />
  <StepDialog v-else-if="open" :key="`${open.record.id}/${open.action.step}`" v-bind="open" @done="steps.finish" @close="steps.close" />
</template>
