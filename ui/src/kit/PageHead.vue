<script setup lang="ts">
// A page's heading in one line: its title, what stands beside it, the link to the manual, and its buttons.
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
    <div class="name">
      <h1><slot name="title">{{ heading }}</slot></h1>
      <span v-if="$slots.beside" class="soft small"><slot name="beside" /></span>
      <a
        v-if="inManual" class="about noprint" :href="`${manual()}/${inManual}`" target="_blank" rel="noopener"
        :title="t('help.about')" :aria-label="t('help.about')"
      >?</a>
    </div>
    <div v-if="$slots.default" class="tools"><slot /></div>
    <p v-if="hint" class="soft small hint">{{ hint }}</p>
  </header>
</template>

<style scoped>
.head { display: flex; gap: 2px 16px; align-items: center; flex-wrap: wrap; min-height: 34px; margin-bottom: 8px; }
.name { display: flex; flex: 1 1 auto; gap: 0 8px; align-items: center; flex-wrap: wrap; min-width: 0; }
h1 { min-width: 0; overflow-wrap: anywhere; }
.about {
  width: 24px; height: 24px; border: 1px solid var(--line); border-radius: 50%; color: var(--soft);
  font-size: 13px; line-height: 22px; text-align: center; text-decoration: none;
}
.about:hover { border-color: var(--brand); color: var(--brand); }
.tools { display: flex; gap: 8px; align-items: center; flex-wrap: wrap; min-width: 0; }
.hint { width: 100%; }
</style>
