<script setup lang="ts">
// Draws the open form of `useSteps`: the one that a feature has for the step, or the dialog that the catalogue describes.
import { computed } from 'vue'
import type { RecordView } from '../shared/types'
import { slots } from './stepslots'
import StepDialog from './StepDialog.vue'
import type { Steps } from './useSteps'

const props = defineProps<{ steps: Steps }>()
const open = computed(() => {
  const [record, form] = [props.steps.record.value, props.steps.form.value]
  return record && form ? { record, action: form.action, given: form.given } : undefined
})
const own = computed(() => open.value && slots.find((slot) => slot.at === 'dialog' && slot.when?.(open.value!)))
const ownProps = computed(() => ({ record: open.value!.record, ...own.value?.props?.(open.value!) }))
/** A feature's form may take several steps. Undo would take back only the last of them, so it is offered only for the form's own. */
const finishOwn = (after: RecordView) =>
  props.steps.finish(after.undo?.title === open.value!.action.title ? after : { ...after, undo: undefined })
</script>

<template>
  <component
    :is="own.view" v-if="open && own" :key="`${open.record.id}/${open.action.step}`" v-bind="ownProps"
    @done="finishOwn" @close="steps.close"
  />
  <StepDialog
    v-else-if="open" :key="`${open.record.id}/${open.action.step}`" v-bind="open"
    @done="(after, title) => steps.finish(after, false, title)" @instead="steps.open" @close="steps.close"
  />
</template>
