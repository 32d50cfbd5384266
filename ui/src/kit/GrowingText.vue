<script setup lang="ts">
// A text area that is as high as its text. Not all supported browsers know `field-sizing`, so it is measured.
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'

const text = defineModel<string | undefined>({ required: true })
const area = useTemplateRef('area')
function fit() {
  const e = area.value
  if (!e) return
  e.style.marginBottom = e.style.height // The page keeps its length meanwhile, and so its scroll position.
  e.style.height = ''
  e.style.height = `${e.scrollHeight + e.offsetHeight - e.clientHeight}px`
  e.style.marginBottom = ''
}
watch(text, fit, { flush: 'post' })
onMounted(() => {
  fit()
  window.addEventListener('resize', fit)
})
onBeforeUnmount(() => window.removeEventListener('resize', fit))
</script>

<template>
  <textarea ref="area" v-model="text" class="input" rows="2" autocomplete="off" @input="fit" />
</template>
