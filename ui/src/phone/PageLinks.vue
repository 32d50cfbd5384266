<script setup lang="ts">
// Links to the features' pages, but for those of unused modules.
import { computed, ref } from 'vue'
import { say } from '../shared/i18n'
import { useModules } from '../shared/stores/modules'
import { phonePages } from './pages'

const modules = useModules()
const asked = ref(modules.items.length > 0)
void modules.load().then(() => { asked.value = true })
const shown = computed(() => phonePages().filter((page) => !page.module || (asked.value && modules.shown(page.module))))
</script>

<template>
  <a v-for="page in shown" :key="page.path" :href="`#${page.path}`">{{ say(page.title) }}</a>
</template>
