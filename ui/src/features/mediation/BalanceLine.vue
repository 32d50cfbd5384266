<script setup lang="ts">
// What a case's agreement asks for, and what of it is paid, waived and owed.
import { computed } from 'vue'
import type { RecordView } from '../../shared/types'
import { yuan } from './case'
import { t } from './words'

const props = defineProps<{ settlement: NonNullable<RecordView['settlement']> }>()
const s = computed(() => props.settlement)
const standing = computed(() => {
  const { owed, overpaid, waived, performed } = s.value
  if (overpaid) return t('overpaid', { sum: yuan(overpaid) })
  if (owed) return performed ? t('unrecorded', { sum: yuan(owed) }) : t('owed', { sum: yuan(owed) })
  return waived && s.value.paid !== s.value.total ? t('settled') : t('paidUp')
})
</script>

<template>
  <p>
    {{ t('paidOf', { total: yuan(s.total), paid: yuan(s.paid) }) }}<br>
    <template v-if="s.waived">{{ t('waived', { sum: yuan(s.waived) }) }}<br></template>
    <b :class="{ green: !s.owed && !s.overpaid }">{{ standing }}</b>
    <template v-if="s.next_due"><br>{{ t('nextDue', { day: s.next_due, sum: yuan(s.next_amount) }) }}</template>
  </p>
</template>
