<script setup lang="ts">
// An input that reports on "change". Vue writes a bound value into a plain input whenever the page is drawn again,
// which wipes what somebody is typing. This one is written only when the value itself changes.
import { onMounted, useTemplateRef, watch } from 'vue'

const props = defineProps<{ value: string | number }>()
const input = useTemplateRef('input')
function show() {
  input.value!.value = String(props.value)
}
onMounted(show)
watch(() => props.value, show, { flush: 'post' })
</script>

<template>
  <input ref="input">
</template>
