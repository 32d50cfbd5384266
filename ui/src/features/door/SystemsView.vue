<script setup lang="ts">
// Other systems and devices, and the catalogue of what is shared with them.
import { computed, onBeforeUnmount, ref } from 'vue'
import EmptyState from '../../kit/EmptyState.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { api } from '../../shared/api'
import { lang } from '../../shared/i18n'
import { useResource } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { useSession } from '../../shared/stores/session'
import KeyCard from './KeyCard.vue'
import { begin, presets, type Settings } from './presets'
import SystemCard from './SystemCard.vue'
import SystemForm from './SystemForm.vue'
import { t } from './words'

const session = useSession()
// What systems do changes no record, so no stream tells of it.
const tick = ref(0)
const timer = window.setInterval(() => { if (!document.hidden && !session.signInNeeded) tick.value++ }, 10_000)
onBeforeUnmount(() => window.clearInterval(timer))
const { data, problem, trace, load } = useResource(() => Promise.all([api.get('/systems'), api.get('/datasets')]), [tick, lang])
const list = computed(() => data.value?.[0])
const sets = computed(() => data.value?.[1].items ?? [])
const systems = computed(() => [...list.value?.items ?? []].sort((a, b) => Number(a.state === 'revoked') - Number(b.state === 'revoked')))
const editing = ref<{ system?: components['schemas']['OtherSystem']; settings: Settings }>()
const given = ref<components['schemas']['SystemKey']>()
const signs = computed(() => !!systems.value.find((s) => s.id === given.value?.id)?.settings.address)

function saved(key?: components['schemas']['SystemKey']) {
  given.value = key ?? given.value
  editing.value = undefined
  tick.value++
}
function show(key: components['schemas']['SystemKey']) {
  given.value = key
  window.scrollTo(0, 0)
}
</script>

<template>
  <PageHead :hint="t('hint')" />
  <div v-if="!list" class="card"><LoadState :problem="problem" :trace="trace" @retry="load" /></div>
  <SystemForm v-else-if="editing" v-bind="editing" :list="list" :sets="sets" @saved="saved" @close="editing = undefined" />
  <div v-else class="pile">
    <KeyCard v-if="given" :given="given" :signs="signs" @close="given = undefined" />
    <p v-else-if="session.has('system_admin')" class="card chips">
      <button v-for="(_, preset) in presets" :key="preset" type="button" class="btn" @click="editing = { settings: begin(preset) }">
        ＋ {{ t(preset) }}
      </button>
    </p>
    <EmptyState v-if="!systems.length" class="card" :text="t('none')" />
    <SystemCard
      v-for="s in systems" :key="s.id" :system="s" :sets="sets" :tick="tick"
      @changed="tick++" @edit="editing = { system: s, settings: s.settings }" @key="show"
    />
    <section class="card pile">
      <h2>{{ t('catalogue') }}</h2>
      <table class="data">
        <thead>
          <tr><th v-for="c in (['datasets', 'owner', 'cycle', 'fields', 'takers'] as const)" :key="c" scope="col">{{ t(c) }}</th></tr>
        </thead>
        <tbody>
          <tr v-for="set in sets" :key="set.id">
            <td><b>{{ set.title }}</b></td>
            <td>{{ set.owner }}</td>
            <td>{{ set.cycle }}</td>
            <td class="small">{{ set.fields.join(t('mark.and')) }}</td>
            <td>{{ set.takers?.join(t('mark.and')) ?? '—' }}</td>
          </tr>
        </tbody>
      </table>
    </section>
  </div>
</template>

<style scoped src="./door.css" />
