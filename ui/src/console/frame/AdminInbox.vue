<script setup lang="ts">
// Administrators have no workbench, so their inbox stands above every page.
// It holds what runs out, what waits to be handed over, and the day on which newer rules come into force.
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { isHandOver } from '../../inbox/rows'
import { api } from '../../shared/api'
import { later } from '../../shared/later'
import { serverNow } from '../../shared/live'
import { useResource } from '../../shared/resource'
import { useWorkbench } from '../../shared/stores/workbench'

const HandOverDialog = later(() => import('../../shared/succession/HandOverDialog.vue'))
const handing = ref<string>()
const route = useRoute()
const workbench = useWorkbench()
const { data, problem, load } = useResource(() => api.get('/inbox'), [() => workbench.tick])
watch(() => route.path, load)
const rows = computed(() => data.value?.groups.flatMap((group) => group.rows) ?? [])
const problems = computed(() => data.value?.problems ?? (problem.value ? [problem.value] : []))
</script>

<template>
  <ul v-if="rows.length || problems.length" class="endings noprint">
    <li v-for="row in rows" :key="row.key" :class="{ over: row.due_at && row.due_at < serverNow }">
      <b>▲ {{ row.title }}</b>
      <span>{{ row.progress }}</span>
      <RouterLink v-if="row.page" :to="`/${row.page}`">{{ row.action.title }}</RouterLink>
      <button v-else-if="isHandOver(row)" type="button" class="btn small" @click="handing = row.choice">{{ row.action.title }}</button>
    </li>
    <li v-for="text in problems" :key="text">▲ {{ text }}</li>
  </ul>
  <HandOverDialog v-if="handing" :from="handing" @done="load" @close="handing = undefined" />
</template>

<style scoped>
ul { max-height: 25vh; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 0 14px; padding: 6px 18px; border-bottom: 1px solid var(--line); background: var(--amber-pale); }
b { color: var(--amber); }
.over { background: var(--red-pale); }
.over b { color: var(--red); }
</style>
