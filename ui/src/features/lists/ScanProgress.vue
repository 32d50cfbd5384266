<script setup lang="ts">
// How far the box is with reading scans, and what it could not read.
import { computed, onBeforeUnmount } from 'vue'
import ProgressBar from '../../kit/ProgressBar.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { t } from './words'

const { data, problem, load } = useResource(() => api.get('/scans'))
const timer = setInterval(() => { if (!document.hidden) void load() }, 5000)
onBeforeUnmount(() => clearInterval(timer))
const left = computed(() => (data.value ? data.value.waiting + data.value.foreign : 0))
</script>

<template>
  <section v-if="problem || (data && (data.done || left || data.stopped))" class="card" :aria-label="t('reading.title')">
    <h2>{{ t('reading.title') }}</h2>
    <p v-if="!data" class="error" role="alert">{{ problem }}</p>
    <template v-else>
      <p v-if="data.stopped" class="amber">▲ {{ data.stopped }}</p>
      <p>
        {{ t('reading.progress', { done: data.done, pages: data.pages, left }) }}
        <span v-if="data.foreign">{{ t('reading.foreign', { n: data.foreign }) }}</span>
        <span class="soft small">{{ t('reading.hint') }}</span>
      </p>
      <ProgressBar v-if="left" :percent="Math.floor(100 * data.done / (data.done + left))" :label="t('reading.title')" />
      <template v-if="data.unread.length">
        <h3>{{ t('reading.unread') }}</h3>
        <ul>
          <li v-for="(scan, i) in data.unread" :key="i" class="wrap">
            <RouterLink :to="`/r/${scan.record}`">{{ scan.number }} {{ scan.name }}</RouterLink>{{ t('mark.colon') }}{{ scan.why }}
          </li>
        </ul>
        <p v-if="data.more_unread" class="soft small">{{ t('reading.more', { n: data.unread.length }) }}</p>
      </template>
    </template>
  </section>
</template>

<style scoped>
p > span { margin-left: 8px; }
ul { display: grid; gap: 4px; margin: 0; padding: 0; list-style: none; }
</style>
