<script setup lang="ts">
// Takes a matter's step from a row, without leaving the page. 受理, 签收 or 核实结果 is taken first where the step needs it.
import { ref } from 'vue'
import type { RecordView } from '../shared/types'
import { takeFromRow, type RowStep } from './rowsteps'

const props = defineProps<RowStep & { label: string }>()
const emit = defineEmits<{ done: [RecordView] }>()
const busy = ref(false)

async function take() {
  if (busy.value) return
  busy.value = true
  try {
    const after = await takeFromRow(props)
    if (after) emit('done', after)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <button type="button" class="btn small" :aria-busy="busy" @click.stop="take">{{ label }}</button>
</template>
