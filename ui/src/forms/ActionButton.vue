<script setup lang="ts">
// A step of a loaded matter as a button. Where one click takes the step, a second button opens the form with its optional fields.
import { computed } from 'vue'
import type { Action } from '../shared/types'
import type { Steps } from './useSteps'
import { t } from './words'

const props = defineProps<{ steps: Steps; action: Action; main?: boolean }>()
const split = computed(() => props.steps.direct(props.action))
const details = computed(() => t('withDetails', { what: props.action.title }))
const look = computed(() => ({ btn: true, main: props.main }))
</script>

<template>
  <span class="action" :class="{ split }">
    <button
      type="button" :class="look" :disabled="!action.allowed" :aria-disabled="steps.busy.value || undefined" :title="action.why"
      @click="steps.take(action)"
    >
      {{ action.title }}
    </button>
    <button v-if="split" type="button" class="details" :class="look" :aria-label="details" :title="details" @click="steps.open(action)">
      …
    </button>
  </span>
</template>

<style scoped>
.action { display: inline-flex; }
.action > :first-child { flex: 1; }
.split > .btn:first-child { border-top-right-radius: 0; border-bottom-right-radius: 0; }
.btn.details { flex: none; margin-left: -1px; padding-right: 9px; padding-left: 9px; border-radius: 0 5px 5px 0; }
.btn.main.details { border-left-color: var(--on-brand); }
[aria-disabled] { filter: grayscale(1); cursor: progress; }
@media (hover: none) {
  .btn.details { min-width: 44px; }
}
</style>
