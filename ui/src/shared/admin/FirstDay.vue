<script setup lang="ts">
// What a new box still needs, on the pages where administrators land. It is gone when everything is done.
import { computed, onBeforeUnmount, onMounted } from 'vue'
import { api } from '../api'
import { pages } from '../features'
import { manual } from '../manual'
import { useResource } from '../resource'
import { useSession } from '../stores/session'
import { t } from './words'

const props = defineProps<{ page: string }>()
const session = useSession()
const { data, problem, load } = useResource(async () => (session.isAdmin ? (await api.get('/checklist')).items : []))
const items = computed(() => data.value ?? [])
const done = computed(() => items.value.filter((item) => item.done).length)
const unfinished = computed(() => done.value < items.value.length)
const every = 5_000 // ms; some lines are done on the same page, and others by other people
let timer = 0
onMounted(() => { timer = window.setInterval(() => (unfinished.value || problem.value) && load(), every) })
onBeforeUnmount(() => clearInterval(timer))
const manualOf = (path: string) => `${manual()}/${pages.find((p) => p.path === path)?.manual ?? 'install'}`
</script>

<template>
  <p v-if="problem && !data" class="error" role="alert">{{ t('first.title') }}: {{ problem }}</p>
  <details v-else-if="unfinished" class="card first-day noprint" open>
    <summary>{{ t('first.title') }} <span class="soft">{{ t('first.count', { done, all: items.length }) }}</span></summary>
    <ul>
      <li v-for="item in items" :key="item.id" :class="{ done: item.done }">
        <span role="img" :class="item.done ? 'green' : 'amber'" :aria-label="t(item.done ? 'first.done' : 'first.open')">
          {{ item.done ? '✓' : '○' }}
        </span>
        <b>{{ item.title }}</b>
        <span class="soft">{{ item.done ? t('first.done') : item.text }}</span>
        <span>{{ session.soleAdmin && session.has(item.role) ? '' : item.who }}</span>
        <span v-if="item.done" />
        <a v-else-if="!session.has(item.role)" :href="manualOf(item.page)" target="_blank" rel="noopener">{{ t('first.how') }}</a>
        <span v-else-if="item.page === props.page" class="soft">{{ t('first.here') }}</span>
        <RouterLink v-else :to="`/${item.page}`">{{ t('first.go') }}</RouterLink>
      </li>
    </ul>
  </details>
</template>

<style scoped>
summary { cursor: pointer; font-weight: 600; }
summary .soft { margin-left: 8px; font-weight: 400; }
ul { margin: 8px 0 0; padding: 0; list-style: none; }
li { display: grid; grid-template-columns: 1.2em 11em minmax(0, 1fr) 11em 9em; gap: 10px; padding: 5px 0; }
li + li { border-top: 1px solid var(--line); }
.done b { font-weight: 400; }
</style>
