<script setup lang="ts">
// The brief's opening sentences, or the director's remarks.
import WallPanel from './WallPanel.vue'

defineProps<{ title: string; paragraphs: string[] }>()
</script>

<template>
  <WallPanel :title="title" class="list prose">
    <ul><li v-for="(text, i) in paragraphs" :key="i">{{ text }}</li></ul>
  </WallPanel>
</template>
