<script setup lang="ts">
// The starter content of a register that the office has not adopted yet.
import { computed, ref } from 'vue'
import EntryDialog from '../../forms/EntryDialog.vue'
import FoldCard from '../../kit/FoldCard.vue'
import LoadState from '../../kit/LoadState.vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { useResource } from '../../shared/resource'
import TemplateText from './TemplateText.vue'
import { t } from './words'

type Template = Schemas['EntryTemplate']

const props = defineProps<{ register: string; mayAdd: boolean; typed: string; titles: string[] }>()
const emit = defineEmits<{ adopted: [] }>()
const { data, problem, load } = useResource(() => api.get('/templates', { query: { register: props.register } }))
const fits = (e: Template) => props.typed.split(/\s+/).every((word) => [e.group, ...Object.values(e.values)].join().includes(word))
const left = computed(() => (data.value?.items ?? []).filter((e) => !props.titles.includes(e.title) && fits(e)))
const adopting = ref<Template>()
function done() {
  adopting.value = undefined
  emit('adopted')
}
</script>

<template>
  <div v-if="problem" class="card templates"><LoadState :problem="problem" @retry="load" /></div>
  <FoldCard v-else-if="left.length" class="templates" :title="t('templates')" :count="left.length" :open="titles.length < left.length">
    <p class="soft">{{ t('templatesWhy') }}</p>
    <ul>
      <li v-for="e in left" :key="e.title">
        <p><b>{{ e.title }}</b> <span class="tag">{{ e.group }}</span></p>
        <TemplateText :entry="e" />
        <button v-if="mayAdd" type="button" class="btn small" :aria-label="`${t('adopt')} ${e.title}`" @click="adopting = e">
          {{ t('adopt') }}
        </button>
      </li>
    </ul>
  </FoldCard>
  <EntryDialog v-if="adopting" :kind="register" :title="t('adopt')" :begin="adopting.values" @done="done" @close="adopting = undefined" />
</template>

<style scoped>
.templates { margin-top: var(--gap); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(320px, 1fr)); gap: 12px; margin: 10px 0 0; padding: 0; }
li { display: flex; flex-direction: column; gap: 4px; padding: 10px 12px; border: 1px solid var(--line); border-radius: 6px; }
button { align-self: flex-start; margin-top: auto; }
</style>
