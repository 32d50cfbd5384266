<script setup lang="ts">
// Who should have a matter, as the registers know it: one press fills the form
// of the step.
import { computed } from 'vue'
import UnitButtons from '../../forms/UnitButtons.vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import type { components } from '../../shared/schema'
import { t } from './words'

type Proposal = components['schemas']['Proposal']

/** asks are the paths that the step wants filled. With `sendTo`, each proposed unit is a button that dispatches the matter. */
const props = defineProps<{ record: string; step?: string; asks: string[]; sendTo?: (unit: string) => void }>()
const emit = defineEmits<{ take: [values: Record<string, unknown>] }>()
const known = ['assigned', 'former_mediators', 'committee', 'to', 'targets']
const asks = computed(() => props.asks.filter((path) => known.includes(path)).join(','))
const { data } = useResource(
  async () => (asks.value
    ? api.get('/registers/proposals', { query: { record: props.record, step: props.step, asks: asks.value } })
    : null),
  [() => props.record, asks],
)
/** take gives lists where forms hold them. */
const many = ['assigned', 'targets']
const take = (p: Proposal) =>
  emit('take', Object.fromEntries(Object.entries(p.values).map(([k, v]) => [k, many.includes(k) && !Array.isArray(v) ? [v] : v])))
</script>

<template>
  <UnitButtons v-if="sendTo" :units="data?.items" @pick="sendTo" />
  <section v-else-if="data?.items.length" class="proposed note" :aria-label="t('proposed')">
    <p v-for="p in data.items" :key="p.entry || p.title" class="row">
      <span class="grow wrap">
        <b>{{ p.title }}</b> <template v-if="p.text">{{ p.text }}</template>
        <small class="soft">{{ p.reason }}</small>
      </span>
      <button
        v-if="Object.keys(p.values).length" type="button" class="btn" :aria-label="`${t('take')}${t('mark.colon')}${p.title}`"
        @click="take(p)"
      >
        {{ t('take') }}
      </button>
    </p>
  </section>
</template>

<style scoped>
small { display: block; }
p + p { margin-top: 6px; }
</style>
