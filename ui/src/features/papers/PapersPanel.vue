<script setup lang="ts">
// The papers to print that have no place in the dossier.
import { t } from './words'

defineProps<{ id: string; papers: { id: string; title: string }[] }>()
</script>

<template>
  <div>
    <span v-for="p in papers" :key="p.id" class="paper">
      <a class="grow" :href="`/api/v1/records/${id}/papers/${p.id}`" target="_blank" rel="noopener">{{ p.title }}</a>
      <a :href="`/api/v1/records/${id}/papers/${p.id}/docx`" :aria-label="`${p.title} Word`" :title="t('record.docx')" download>Word</a>
    </span>
  </div>
</template>

<style scoped>
.paper { display: flex; }
.paper a { padding: 6px 12px; border-radius: 4px; text-decoration: none; }
.paper .grow { flex: 1 0 auto; color: inherit; }
.paper a:hover { background: var(--brand-pale); }
</style>
