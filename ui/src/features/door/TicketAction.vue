<script setup lang="ts">
// The next step of a hotline ticket. The desk can answer one itself, and checks and closes an answered one in one form.
import { computed } from 'vue'
import StepButton from '../../forms/StepButton.vue'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Row } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ row: Row }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const mine = computed(() => props.row.kind === 'event' && props.row.mine && session.has('duty_officer'))
const answered = computed(() => mine.value && ['resolved', 'self_resolved', 'verified'].includes(props.row.state))
const unanswered = computed(() => mine.value && ['reported', 'accepted'].includes(props.row.state))
// The inbox knows the likely unit.
const workbench = useWorkbench()
const proposed = computed(() => workbench.groups.flatMap((g) => g.rows).find((r) => r.key === props.row.id && r.action.to)?.action)
</script>

<template>
  <StepButton
    v-if="answered" :id="row.id" step="close" :state="row.state" :review="['result']" :label="t('checkAndClose')" @done="emit('done')"
  />
  <span v-else class="steps">
    <StepButton
      v-if="unanswered && proposed" :id="row.id" step="dispatch" :inputs="{ to: proposed.to! }" :state="row.state" :label="proposed.title"
      :title="proposed.hint" @done="emit('done')"
    />
    <StepButton v-else-if="unanswered" :id="row.id" step="dispatch" :state="row.state" :label="t('dispatch')" @done="emit('done')" />
    <slot v-else />
    <StepButton v-if="unanswered" :id="row.id" step="resolve" :state="row.state" :label="t('answer')" @done="emit('done')" />
  </span>
</template>

<style scoped>
.steps { display: inline-flex; gap: 4px; }
</style>
