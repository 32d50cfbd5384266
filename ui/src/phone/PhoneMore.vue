<script setup lang="ts">
// The foot of my day: the other pages, and how this phone looks and is reached.
import { computed, ref } from 'vue'
import FeatureSlot from '../kit/FeatureSlot.vue'
import { pages } from '../shared/features'
import { say } from '../shared/i18n'
import { useModules } from '../shared/stores/modules'
import { useSession } from '../shared/stores/session'
import { looks } from '../shared/offline/looks'
import { opensOffline } from '../shared/offline/worker'
import { t } from '../shared/offline/words'
import { contextOf, slots } from './frameslots'

const session = useSession()
const context = contextOf()
const modules = useModules()
const asked = ref(modules.items.length > 0)
void modules.load().then(() => { asked.value = true })
const own = computed(() =>
  pages.filter((p) => p.phone && (p.may?.(session) ?? true) && (!p.module || (asked.value && modules.shown(p.module)))))
</script>

<template>
  <p class="chips">
    <button v-for="(on, name) in looks" :key="name" type="button" class="btn grow" :aria-pressed="on" @click="looks[name] = !on">
      {{ t(name) }}
    </button>
  </p>
  <a v-if="opensOffline === false" class="note amber" href="#check">▲ {{ t('onlyOnline') }}</a>
  <FeatureSlot at="foot" :slots="slots" :context="context" />
  <p class="own">
    <a v-for="p in own" :key="p.path" :href="`#${p.path}`">{{ say(p.title) }}</a>
    <a href="#check">{{ t('check') }}</a>
  </p>
</template>

<style scoped>
.own { display: flex; flex-wrap: wrap; gap: 0 12px; justify-content: center; }
.own a { padding: 10px; }
.note { text-decoration: none; }
</style>
