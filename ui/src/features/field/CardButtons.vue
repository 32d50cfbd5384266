<script setup lang="ts">
// A matter's buttons on its card. One tap takes a step in place; a step with a form opens on the matter's page.
import { computed, watch } from 'vue'
import { useSteps } from '../../forms/useSteps'
import { now } from '../../shared/live'
import { keptMatters } from '../../shared/offline/along'
import { deliver } from '../../shared/offline/post'
import type { RecordView } from '../../shared/types'
import MatterButtons from './MatterButtons.vue'

const props = defineProps<{ record: RecordView }>()
// The phone's copy may be hours old, and must not announce a step whose undo has expired.
const current = computed(() => ((props.record.undo?.until ?? 0) > now() ? props.record : { ...props.record, undo: undefined }))
function keep(after: RecordView) {
  if (after.version !== props.record.version) keptMatters.remember(after) // A step that waits in the outbox has no new version.
}
const steps = useSteps(current, keep, deliver)
watch(steps.form, (form) => {
  if (!form) return
  steps.close()
  location.hash = `r/${props.record.id}/${form.action.step}`
})
</script>

<template>
  <MatterButtons :record="record" :steps="steps" :next="record.actions.find((a) => a.step === record.next?.step && a.allowed)" />
</template>
