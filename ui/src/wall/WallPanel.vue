<script setup lang="ts">
// A framed part of a page, grey when the box has not been heard for too long. The wall says its time
// once; a sum that is older than that, since a township is cut off, says so in the line on top.
import { inject } from 'vue'
import { feedKey } from './keys'

defineProps<{ title?: string; note?: string }>()
const { freshness } = inject(feedKey)!
</script>

<template>
  <section class="panel" :class="{ stale: freshness === 'stale' || freshness === 'cut' }">
    <header v-if="title">
      <h2>{{ title }}</h2>
      <p class="aside optional"><span v-if="note">{{ note }}</span><slot name="aside" /></p>
    </header>
    <div class="body"><slot /></div>
  </section>
</template>
