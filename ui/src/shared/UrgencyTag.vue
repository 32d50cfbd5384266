<script setup lang="ts">
// Marks an open matter that is urgent or an emergency.
import { useReference } from './stores/reference'
import type { Row } from './types'

defineProps<{ row: Pick<Row, 'urgency' | 'closed'> }>()
const reference = useReference()
</script>

<template>
  <span v-if="!row.closed && (row.urgency === 'urgent' || row.urgency === 'emergency')" class="tag" :class="row.urgency">
    {{ reference.label('urgency', row.urgency) }}
  </span>
</template>
