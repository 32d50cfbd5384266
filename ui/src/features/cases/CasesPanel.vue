<script setup lang="ts">
// What helps with a matter: the guide of its type of dispute, and similar cases. A guide that an office has adopted replaces the template.
import { computed } from 'vue'
import FoldCard from '../../kit/FoldCard.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import CasesList from './CasesList.vue'
import TemplateText from './TemplateText.vue'
import { t } from './words'

const props = defineProps<{ id: string; type?: string; dispute: boolean }>()
// These are hints: without them the page is whole.
const { data } = useResource(() => api.get('/records/{id}/cases', { path: { id: props.id } }), [() => props.id, () => props.type])
const guided = computed(() => (props.dispute && data.value ? data.value.type ?? props.type : undefined))
const { data: shipped } = useResource(
  async () => (guided.value ? api.get('/templates', { query: { register: 'reference', type: guided.value } }) : null),
  [guided],
)
const templates = computed(() => shipped.value?.items ?? [])
const left = computed(() => templates.value.filter((g) => !data.value?.library.some((entry) => entry.title === g.title)))
</script>

<template>
  <FoldCard v-for="g in left" :key="g.title" class="guide" :title="`${g.title} · ${t('template')}`">
    <p class="soft small">{{ t('checkLocally') }}</p>
    <TemplateText :entry="g" />
  </FoldCard>
  <CasesList v-if="data" :cases="data.items" :guides="data.guides" :library="data.library" :open="left.length < templates.length" />
</template>
