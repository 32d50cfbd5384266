<script setup lang="ts">
// Every module with a sentence on what it is for, and the switch that puts it in the menus before it is used.
import { computed, watch } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { featureLinks, pages } from '../../shared/features'
import { say } from '../../shared/i18n'
import { useResource, useTask } from '../../shared/resource'
import { useModules } from '../../shared/stores/modules'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { t, type Key } from './words'

const session = useSession()
const reference = useReference()
const modules = useModules()
const { data, problem, trace, load } = useResource(() => api.get('/modules'))
watch(data, (list) => { if (list) modules.items = list.items })

const { busy, problem: refused, run } = useTask()
const turn = (id: string, on: boolean) => run(async () => { data.value = await api.put('/modules', { body: { id, on } }) })

function addressOf(id: string): string | undefined {
  if (session.runsDesk && ['tickets', 'disputes'].includes(id)) return `/records?view=${id}`
  const link = [...pages, ...featureLinks()].find((link) => link.module === id && (link.may?.(session) ?? true))
  return link && `/${link.path}`
}
/** A register that a township made itself is always shown. */
const rows = computed(() => (data.value?.items ?? []).filter(({ id }) => !id.includes('/')).map((module) => {
  const kind = reference.kind(module.id)
  const register = kind?.family === 'register' && !!kind.columns?.length
  const name = register ? say(kind.title) : t(`name.${module.id}` as Key)
  return { ...module, register, name, purpose: t(`purpose.${module.id}` as Key), to: addressOf(module.id) }
}))
const sections = computed(() => [
  { title: t('modules'), rows: rows.value.filter((row) => !row.register) },
  { title: t('registers'), rows: rows.value.filter((row) => row.register) },
])
</script>

<template>
  <PageHead :hint="t('hint')" />
  <div v-if="!data" class="card"><LoadState :problem="problem" :trace="trace" :rows="8" @retry="load" /></div>
  <div v-else class="pile modules">
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <section v-for="section in sections" :key="section.title" class="card">
      <h2>{{ section.title }}</h2>
      <ul>
        <li v-for="row in section.rows" :key="row.id">
          <RouterLink v-if="row.to" class="name" :to="row.to">{{ row.name }}</RouterLink>
          <b v-else class="name">{{ row.name }}</b>
          <span class="soft purpose">{{ row.purpose }}</span>
          <span v-if="row.used" class="green">✓ {{ t('used') }}</span>
          <button
            v-else type="button" class="btn small" :aria-label="t(row.on ? 'hideOne' : 'showOne', { name: row.name })" :disabled="busy"
            @click="turn(row.id, !row.on)"
          >
            {{ t(row.on ? 'hide' : 'show') }}
          </button>
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.modules { max-width: 1000px; }
ul { margin: 0; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 2px 16px; align-items: center; min-height: 42px; padding: 6px 0; }
li + li { border-top: 1px solid var(--line); }
.name { flex: 0 0 13em; font-weight: 600; text-decoration: none; }
.purpose { flex: 1 1 14em; }
</style>
