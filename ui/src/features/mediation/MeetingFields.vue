<script setup lang="ts">
// When and where the parties meet next. Without a time, nothing is arranged.
import FieldInput from '../../forms/FieldInput.vue'
import { ownField, type CaseForm } from './form'
import { t } from './words'

const props = defineProps<{ form: CaseForm; when: string }>()
const { step, input } = props.form
const place = ownField('meet_place', 'text', t('meetPlace'), { max: 100 }) // Older versions of the kind keep it as a note.
</script>

<template>
  <FieldInput v-bind="input(ownField('meet_at', 'time', when, { future: true }))" />
  <FieldInput
    :field="place" path="meet_place" :values="step.values.value" :errors="step.errors.value" :required="!!step.inputs.value.meet_at"
    @change="step.set"
  />
</template>
