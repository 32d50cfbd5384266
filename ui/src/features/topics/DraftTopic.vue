<script setup lang="ts">
// The topic of an event that is being written. Only a choice is sent, so a topic that nobody chose goes on following the words.
import { computed } from 'vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import type { Intake } from '../../shared/intake/useIntake'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

const props = defineProps<{ intake: Intake }>()
const { kind, values, set } = props.intake
const { advice } = props.intake.suggestions
/** Missing under older rules, where the topic is only shown. */
const field = computed(() => kind.value?.fields.find((f) => f.key === 'topic'))
const choices = computed(() => (field.value ? useReference().choices(field.value) : []))
const shown = computed(() => (values.value.topic as string | undefined) ?? advice.value?.topic?.value)
</script>

<template>
  <div class="row topic">
    <b>{{ t('topic') }}</b>
    <ChoiceSelect
      v-if="field" id="f-topic" class="grow" :model-value="shown" :choices="choices" :label="t('topic')" :placeholder="t('fromWords')"
      @update:model-value="(code) => set('topic', code || undefined)"
    />
    <span v-else>{{ advice?.topic?.text ?? t('fromWords') }}</span>
  </div>
</template>

<style scoped>
.topic { flex-wrap: nowrap; }
b { white-space: nowrap; }
</style>
