<script setup lang="ts">
// One line for each household. A second press takes a tick back.
import { hourMinute } from '../../shared/format'
import SteadyInput from '../../shared/SteadyInput.vue'
import type { Household, List, Tick } from './lists'
import { t } from './words'

defineProps<{ list: List; readonly?: boolean }>()
const emit = defineEmits<{ tick: [Tick] }>()
const states = ['moved', 'away', 'refused'] as const
const phoneOf = (h: Household) => h.remark?.match(/\d[\d-]{6,}/)?.[0]
function count(line: number, event: Event) {
  const people = Math.min(9999, Math.floor(Number((event.target as HTMLInputElement).value)))
  emit('tick', people > 0 ? { line, state: 'moved', people } : { line, state: 'open' })
}
</script>

<template>
  <div v-for="(h, line) in list.households" :key="line" class="household" role="group" :aria-label="h.name || t('others')">
    <p class="wrap who">
      <b>{{ h.name || t('others') }}</b>
      <span v-if="h.name">{{ t('people', { n: h.listed }) }}</span>
      <a v-if="phoneOf(h)" :href="`tel:${phoneOf(h)}`">{{ h.remark }}</a>
      <span v-else class="soft">{{ h.remark }}</span>
      <span v-if="h.unsent" class="amber small">{{ t('unsent') }}</span>
      <span v-else-if="h.at && h.state !== 'open'" class="soft small">{{ h.by }} {{ hourMinute(h.at) }}</span>
    </p>
    <p class="chips">
      <button
        v-for="state in h.name ? states : []" :key="state" type="button" class="btn" :class="state" :disabled="readonly"
        :aria-pressed="h.state === state" @click="emit('tick', { line, state: h.state === state ? 'open' : state })"
      >
        {{ t(`state.${state}`) }}
      </button>
      <SteadyInput
        v-if="!h.name || h.state === 'moved'" type="number" inputmode="numeric" min="0" max="9999" :aria-label="t('count')"
        :value="h.state === 'moved' ? h.people : 0" :disabled="readonly" @change="count(line, $event)"
      />
    </p>
  </div>
</template>

<style scoped>
.household { display: flex; flex-wrap: wrap; gap: 6px 12px; align-items: center; padding: 8px 0; border-top: 1px solid var(--line); }
.who { display: flex; flex: 1 1 18em; flex-wrap: wrap; gap: 0 10px; align-items: baseline; }
.chips { flex: 0 0 auto; min-width: min(20em, 100%); }
.refused[aria-pressed=true] { border-color: var(--red); background: var(--red); }
input { width: 4em; padding: 0 6px; border: 1px solid var(--edge); border-radius: 4px; background: var(--card); color: inherit; }
input { min-height: 2em; font: inherit; }
</style>
