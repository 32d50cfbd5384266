<script setup lang="ts">
// Draws what it holds only near the screen; farther off a gap of the same
// height stands for it, so that ten thousand rows scroll like a hundred.
import { onBeforeUnmount, onMounted, ref } from 'vue'

const emit = defineEmits<{ near: [] }>()
const box = ref<HTMLElement>()
const height = ref('') // of what is not drawn
let watcher: IntersectionObserver | undefined
onMounted(() => {
  watcher = new IntersectionObserver((all) => {
    const { isIntersecting: near, boundingClientRect: at } = all[all.length - 1]
    height.value = near ? '' : `${at.height}px`
    if (near) emit('near')
  }, { rootMargin: '1000px' })
  watcher.observe(box.value!)
})
onBeforeUnmount(() => watcher?.disconnect())
</script>

<template>
  <div ref="box" :style="{ height }"><slot v-if="!height" /></div>
</template>
