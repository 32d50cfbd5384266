<script setup lang="ts">
// Papers to print that are not a place of the dossier.
import { computed } from 'vue'
import type { DocumentType, RecordView } from '../../shared/types'
import { t } from './words'

const props = defineProps<{ record: RecordView; documents: DocumentType[] }>()
const papers = computed(() =>
  (props.record.papers ?? []).filter((p) => !props.documents.some((d) => d.paper === p.id || d.id === p.id || p.id.startsWith(`${d.id}.`))),
)
</script>

<template>
  <section v-if="papers.length" class="card">
    <h2>{{ t('record.papers') }}</h2>
    <p class="row">
      <span v-for="p in papers" :key="p.id" class="paper">
        <a :href="`/api/v1/records/${record.id}/papers/${p.id}`" target="_blank" rel="noopener">{{ p.title }}</a>
        <a
          class="small"
          :href="`/api/v1/records/${record.id}/papers/${p.id}/docx`"
          :aria-label="`${p.title} Word`"
          :title="t('record.docx')"
          download
        >
          Word
        </a>
      </span>
    </p>
  </section>
</template>

<style scoped>
h2 { margin-bottom: 8px; }
.paper { display: inline-flex; border: 1px solid var(--line); border-radius: 5px; }
.paper a { padding: 4px 10px; text-decoration: none; }
.paper a + a { display: grid; place-items: center; border-left: 1px solid var(--line); }
.paper a:hover { background: var(--brand-pale); }
</style>
