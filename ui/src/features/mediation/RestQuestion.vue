<script setup lang="ts">
// Asks what became of the money that is still owed. It proposes no answer.
import { computed } from 'vue'
import FormField from '../../kit/FormField.vue'
import RadioGroup from '../../kit/RadioGroup.vue'
import { yuan } from './case'
import type { CaseForm } from './form'
import { t } from './words'

const props = defineProps<{ form: CaseForm; owed: number }>()
const { step } = props.form
const rest = computed({ get: () => step.inputs.value.rest as string, set: (answer) => step.setInput('rest', answer) })
const question = t('rest', { sum: yuan(props.owed) })
const choices = [{ value: 'paid', text: t('restPaid') }, { value: 'waived', text: t('restWaived') }]
</script>

<template>
  <p class="whole note">{{ t('restOpen', { sum: yuan(owed) }) }}</p>
  <FormField class="double" :label="question" :error="step.errors.value.rest" required>
    <RadioGroup id="f-rest" v-model="rest" segmented :label="question" :choices="choices" />
  </FormField>
  <FormField v-if="rest === 'waived'" class="whole" :label="t('waivedHow')" control="step-note" :error="step.errors.value.note" required>
    <textarea id="step-note" v-model="step.note.value" class="input" :rows="2" maxlength="4000" autocomplete="off" />
  </FormField>
</template>
