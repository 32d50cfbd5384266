<script setup lang="ts">
// A date, or a date with a time, typed or taken from a calendar. Its value is the text in the field.
import { ElDatePicker } from 'element-plus'
import 'element-plus/es/components/date-picker/style/css'
import { computed } from 'vue'
import { t } from '../shared/i18n'
import '../shared/now'
import { useElement } from './element'

const props = defineProps<{ id: string; modelValue: string; withTime?: boolean }>()
const emit = defineEmits<{ 'update:modelValue': [text: string] }>()
const { popupParent } = useElement()
const format = computed(() => (props.withTime ? 'YYYY-MM-DD HH:mm' : 'YYYY-MM-DD'))
</script>

<template>
  <ElDatePicker
    :id="id" :model-value="modelValue" :type="withTime ? 'datetime' : 'date'" :format="format" :value-format="format"
    :placeholder="t(withTime ? 'form.time' : 'form.date')" :append-to="popupParent"
    @update:model-value="emit('update:modelValue', $event ?? '')"
  />
</template>
