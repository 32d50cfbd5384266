<script setup lang="ts">
// A row's next step as a button, where it is the reader's turn.
import StepButton from '../forms/StepButton.vue'
import type { Row } from '../shared/types'

defineProps<{ row: Row }>()
</script>

<template>
  <StepButton v-if="row.next" :id="row.id" :step="row.next.step" :label="row.next.title" :state="row.state" />
</template>
