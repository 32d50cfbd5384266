<script setup lang="ts">
// A required code whose few choices stand side by side, however long their words are.
import FormField from '../../kit/FormField.vue'
import RadioGroup from '../../kit/RadioGroup.vue'
import { useField, type FieldProps } from '../../shared/field'
import { say } from '../../shared/i18n'

const props = defineProps<FieldProps>()
const emit = defineEmits<{ change: [path: string, value: unknown] }>()
const { id, choices, problem, value } = useField(props, (path, v) => emit('change', path, v))
</script>

<template>
  <FormField class="double" :label="say(field.title)" :error="problem" required>
    <RadioGroup :id="id" v-model="value" segmented :label="say(field.title)" :choices="choices" />
  </FormField>
</template>

<style scoped>
.form-field.double:lang(en) { grid-column: 1 / -1; }
</style>
