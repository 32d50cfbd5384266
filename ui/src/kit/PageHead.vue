<script setup lang="ts">
import { computed, watchEffect } from 'vue'
import { useRoute } from 'vue-router'
import type { Page } from '../shared/features'
import { say, t } from '../shared/i18n'
import { manual } from '../shared/manual'
import { pageTitle } from '../shared/title'

// What only people at this page may read is not said on its tab.
const route = useRoute()
const props = defineProps<{ title?: string; tab?: string; hint?: string; about?: string }>()
const page = computed(() => route.meta.page as Page | undefined)
const heading = computed(() => props.title ?? say(page.value?.title))
const inManual = computed(() => props.about ?? page.value?.manual)
watchEffect(() => { pageTitle.value = props.tab ?? heading.value })
</script>

<template>
  <header class="head">
    <div class="grow">
      <h1>{{ heading }}</h1>
      <p v-if="hint || inManual" class="soft">
        {{ hint }}
        <a v-if="inManual" :href="`${manual()}/${inManual}`" target="_blank" rel="noopener" class="noprint">{{ t('help.about') }}</a>
      </p>
    </div>
    <div class="tools"><slot /></div>
  </header>
</template>

<style scoped>
.tools { display: flex; gap: 8px; align-items: center; }
.tools :deep(.el-input) { width: 260px; }
.head { display: flex; gap: 16px; align-items: flex-end; flex-wrap: wrap; margin-bottom: 14px; }
</style>
