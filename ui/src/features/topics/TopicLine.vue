<script setup lang="ts">
// The topic of an event, and the desk's way to correct it.
import { computed } from 'vue'
import type { RecordContext } from '../../shared/slots/record'
import type { RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView; take: RecordContext['take'] }>()
const correction = computed(() => props.record.actions.find((a) => a.step === 'set_topic' && a.allowed))
</script>

<template>
  <p class="card row topic">
    <span class="soft">{{ t('topic') }}</span>
    <b class="grow" :title="record.fields.topic ? undefined : t('fromWords')">{{ record.topic_text }}</b>
    <button v-if="correction" type="button" class="btn small link noprint" @click="take(correction)">{{ t('correct') }}</button>
  </p>
</template>
