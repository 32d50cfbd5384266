<script setup lang="ts">
// Says on a page of settings whether the county's or the township's own applies. The county
// offers its setting here, and a township follows it or keeps its own. A lone box shows nothing.
import { computed, onBeforeUnmount, watch } from 'vue'
import { api } from '../api'
import { useResource, useTask } from '../resource'
import { t } from './words'

const props = defineProps<{
  of: '/gateway' | '/sign-in' | '/clock' | '/basemap' | '/window' | '/audit/syslog'
  /** after changes whenever the page has saved its own setting. */
  after?: unknown
}>()
const notes = {
  '/gateway': 'setting.note.gateway',
  '/sign-in': 'setting.note.signin',
  '/clock': 'setting.note.clock',
  '/basemap': 'setting.note.basemap',
  '/window': 'setting.note.window',
  '/audit/syslog': 'setting.note.syslog',
} as const
const emit = defineEmits<{ applies: [boolean] }>()
const path = `${props.of}/county` as const
const { data, problem: unread, load } = useResource(() => api.get(path), [() => props.after])
const { busy, problem, run } = useTask()
const turn = (on: boolean) => run(async () => { data.value = await api.put(path, { body: { on } }) })
const available = computed(() => !!data.value?.offered && !data.value.empty)
const hint = computed(() => {
  if (data.value?.applies) return t('setting.overrides')
  if (!available.value) return t('setting.none')
  return data.value?.follows && !data.value.problem ? t('setting.coming') : ''
})
watch(() => !!data.value?.applies, (applies) => emit('applies', applies))

const looking = setInterval(() => { if (!document.hidden && !busy.value && data.value?.place !== 'alone') void load() }, 5_000)
onBeforeUnmount(() => clearInterval(looking))
</script>

<template>
  <p v-if="!data && unread" class="error" role="alert">{{ unread }}</p>
  <div v-else-if="data && data.place !== 'alone'" class="county-setting noprint">
    <template v-if="data.place === 'county'">
      <label class="row">
        <input type="checkbox" :checked="data.offered" :disabled="busy" @click.prevent="turn(!data.offered)">
        <b>{{ t('setting.offer') }}</b>
      </label>
      <p class="soft small">{{ t(notes[of]) }}</p>
      <p v-if="data.empty" class="amber">▲ {{ t('setting.empty') }}</p>
      <p v-if="data.using">{{ t('setting.using', { names: data.using.join(t('mark.and')) }) }}</p>
      <p v-if="data.others" class="soft">{{ t('setting.others', { names: data.others.join(t('mark.and')) }) }}</p>
    </template>
    <template v-else>
      <p class="row">
        <b>{{ t(data.applies ? 'setting.county' : 'setting.own') }}</b>
        <span v-if="data.summary" class="num">{{ data.summary }}</span>
        <span class="soft grow">{{ hint }}</span>
        <button v-if="available" type="button" class="btn small" :disabled="busy" @click="turn(!data.follows)">
          {{ t(data.follows ? 'setting.useOwn' : 'setting.useCounty') }}
        </button>
      </p>
      <p v-if="data.problem" class="amber">▲ {{ data.problem }}</p>
    </template>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>

<style scoped>
.county-setting { display: grid; gap: 6px; padding-bottom: 12px; border-bottom: 1px solid var(--line); }
</style>
