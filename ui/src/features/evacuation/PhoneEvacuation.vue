<script setup lang="ts">
// A village's evacuation lists on the phone: as links on the first screen, and one of them as a screen of its own.
import { computed, watch } from 'vue'
import { connected, serverNow } from '../../shared/live'
import { useTask } from '../../shared/resource'
import HouseholdList from './HouseholdList.vue'
import { progress, remains, type Tick } from './lists'
import { lists, loadLists, tick } from './own'
import { t } from './words'

const props = defineProps<{ id?: string }>()
const list = computed(() => lists.value.find((x) => x.id === props.id))
// Whoever has one list open must see that another, such as a supplement, still has people on it.
const links = computed(() => lists.value.filter((x) => !props.id || (x.id !== props.id && x.households.some(remains))))
// The event stream does not tell of the ticks of others, or of supplements.
watch(() => Math.floor(serverNow.value / 15_000), () => lists.value.length && connected.value && void loadLists())
const { problem, run } = useTask()
const say = (said: Tick) => tick(list.value!, said).catch((e: Error) => run(() => Promise.reject(e))) // Quick taps never wait.
</script>

<template>
  <p v-if="id && !list" class="card soft">{{ t('gone') }}</p>
  <section v-else-if="list" class="card stack">
    <h1 class="wrap">{{ t('title') }} · {{ list.title }}</h1>
    <p v-if="list.shelter" class="wrap">{{ t('goTo', { shelter: list.shelter }) }}</p>
    <p role="status"><b>{{ progress(list).text }}</b></p>
    <p v-if="links.length && !list.households.some(remains)" class="red">{{ t('otherLists') }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    <div><HouseholdList :key="list.id" :list="list" @tick="say" /></div>
    <p class="soft small">{{ t('purpose') }}</p>
  </section>
  <a v-for="x in links" :key="x.id" class="card link" :href="`#evacuation/${x.id}`">
    <b>{{ t('title') }} · {{ x.village }} {{ x.title }}</b>
    <span :class="progress(x).done ? 'green' : 'red'">{{ progress(x).text }} ›</span>
  </a>
</template>

<style scoped>
.link { display: grid; gap: 4px; margin-bottom: 12px; border: 2px solid var(--red); color: inherit; text-decoration: none; }
</style>
