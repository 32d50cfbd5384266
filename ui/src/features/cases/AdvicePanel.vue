<script setup lang="ts">
// Under a question on a case: that it waits for an answer. Under an answer: the offer to make guidance of it.
import { computed } from 'vue'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import type { RecordView, TimelineEntry } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView; entry: TimelineEntry }>()
const session = useSession()
const answered = computed(() => props.record.timeline.some((e) => e.step === 'advise' && e.inputs?.offer?.v === props.entry.op))
const drafts = computed(() => {
  const writers = useReference().kind('notice')?.steps.find((s) => s.effect === 'create')?.roles ?? []
  return !props.record.restricted && props.record.sight === 'team' && session.has(...writers)
})
</script>

<template>
  <p v-if="entry.step === 'consult' && !answered" class="amber small">▲ {{ t('waits') }}</p>
  <RouterLink v-else-if="entry.step === 'advise' && drafts" :to="`/example/${record.id}?advice=${entry.op}`">{{ t('guide') }} ›</RouterLink>
</template>
