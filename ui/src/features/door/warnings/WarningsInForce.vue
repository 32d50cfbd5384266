<script setup lang="ts">
// The warnings in force as one line above every page of the desk and the phone. It opens to their words.
import { computed, ref } from 'vue'
import { shortTime } from '../../../shared/format'
import { serverNow } from '../../../shared/live'
import { useWorkbench } from '../../../shared/stores/workbench'
import { t } from './words'

defineProps<{ linked?: boolean }>()
const open = ref(false)
const workbench = useWorkbench()
// A phone without a signal hears of no expiry.
const warnings = computed(() => workbench.bench?.warnings?.filter((w) => (w.until ?? 0) > serverNow.value) ?? [])
</script>

<template>
  <details
    v-if="warnings.length" class="in-force noprint" :data-colour="warnings[0].colour"
    @toggle="open = ($event.target as HTMLDetailsElement).open"
  >
    <summary>
      {{ t('inForce') }}{{ warnings[0].title }} <span v-if="warnings.length > 1">{{ t('more', { n: warnings.length - 1 }) }}</span>
    </summary>
    <div v-if="open" class="all" tabindex="0" role="group" :aria-label="t('inForce')">
      <p v-for="w in warnings" :key="w.id" :data-colour="w.colour">
        <a v-if="linked" :href="`/app/r/${w.event}`">{{ w.title }}</a><b v-else>{{ w.title }}</b>
        <span>{{ w.text }}</span>
        <span>{{ t('since', { time: shortTime(w.at) }) }} {{ w.ends ? t('until', { time: shortTime(w.ends) }) : '' }}</span>
      </p>
    </div>
  </details>
</template>

<style scoped>
[data-colour] { background: #ffe04a; color: #000; }
[data-colour='red'] { background: #b71c1c; color: #fff; }
[data-colour='orange'] { background: #ff9a2e; }
[data-colour='blue'] { background: #1552b5; color: #fff; }
[data-colour='plain'] { background: #ddd; }
summary { padding: 4px 16px; font-weight: 700; color: inherit; cursor: pointer; }
summary span { font-weight: 400; white-space: nowrap; }
.all { max-height: 50vh; overflow-y: auto; }
p { display: grid; gap: 4px; margin: 0; padding: 8px 16px; white-space: pre-line; overflow-wrap: anywhere; }
a { color: inherit; font-weight: 700; text-decoration: underline; }
@media (pointer: coarse) { summary { padding: 12px 16px; } }
</style>
