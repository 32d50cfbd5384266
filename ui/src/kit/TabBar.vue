<script setup lang="ts">
// The one shape of tabs. A tab with `to` is a link to a page; the others switch a value within the page.
export interface Tab {
  id: string
  text: string
  to?: string
  count?: number
}
defineProps<{ tabs: Tab[]; label: string }>()
const current = defineModel<string>()
</script>

<template>
  <div class="tabbar noprint" role="group" :aria-label="label">
    <template v-for="tab in tabs" :key="tab.id">
      <RouterLink v-if="tab.to" :to="tab.to" :aria-current="tab.id === current ? 'page' : undefined">
        {{ tab.text }} <b v-if="tab.count" class="num">{{ tab.count }}</b>
      </RouterLink>
      <button v-else type="button" :aria-pressed="tab.id === current" @click="current = tab.id">
        {{ tab.text }} <b v-if="tab.count" class="num">{{ tab.count }}</b>
      </button>
    </template>
    <slot />
  </div>
</template>

<style scoped>
.tabbar { display: flex; flex-wrap: wrap; align-items: center; border-bottom: 1px solid var(--line); }
a, button {
  margin: 0 24px -1px 0; padding: 7px 0; border: 0; border-bottom: 3px solid transparent; background: none;
  color: inherit; font: inherit; text-decoration: none; cursor: pointer;
}
a:hover, button:hover { color: var(--brand); }
[aria-current], [aria-pressed=true] { border-color: var(--brand); color: var(--brand); font-weight: 600; }
</style>
