<script setup lang="ts">
// A feature's page on the phone. An address that names none shows the default slot.
import { computed } from 'vue'
import { say } from '../shared/i18n'
import { lazy } from '../shared/pending'
import { phonePages } from './pages'

const props = defineProps<{ path: string }>()
const page = computed(() => phonePages().find((p) => p.path === props.path))
const View = computed(() => page.value && lazy(page.value.view))
</script>

<template>
  <template v-if="page">
    <h1>{{ say(page.title) }}</h1>
    <View />
  </template>
  <slot v-else />
</template>

<style scoped>
h1 { margin-bottom: 8px; }
</style>
