<script setup lang="ts">
// The foot of my day: the other pages, and how this phone looks and is reached.
import FeatureSlot from '../kit/FeatureSlot.vue'
import { later } from '../shared/later'
import { looks } from '../shared/offline/looks'
import { opensOffline } from '../shared/offline/worker'
import { t } from '../shared/offline/words'
import { contextOf, slots } from './frameslots'

const PageLinks = later(() => import('./PageLinks.vue'))
const context = contextOf()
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
    <PageLinks />
    <a href="#check">{{ t('check') }}</a>
  </p>
</template>

<style scoped>
.own { display: flex; flex-wrap: wrap; gap: 0 12px; justify-content: center; }
.own :deep(a) { padding: 10px; }
.note { text-decoration: none; }
</style>
