<script setup lang="ts">
// One press addresses a notice to a group: all villages, all townships, or one that the office has saved.
import { computed, ref } from 'vue'
import { api } from '../../shared/api'
import { useResource } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import { t } from './words'

interface Group {
  title: string
  units: string[]
  people: string[]
  others: string[]
}
const props = defineProps<{ from: string; takesPeople: boolean }>()
const emit = defineEmits<{ take: [values: Record<string, unknown>] }>()
const reference = useReference()
const { data: saved, problem } = useResource(() => api.get('/registers/choices', { query: { from: 'group' } }))
const below = (level: string) => reference.organisations.filter((o) => o.level === level && o.parent === props.from && !o.closed)
const groups = computed<Group[]>(() => [
  ...(['township', 'village'] as const).map((level) =>
    ({ title: t(`all.${level}`), units: below(level).map((o) => o.code), people: [], others: [] })),
  ...(saved.value?.items ?? []).map(({ title, values }) => ({
    title, units: (values.units as string[]) ?? [], people: (values.people as string[]) ?? [],
    others: String(values.others ?? '').split('\n').map((name) => name.trim()).filter(Boolean),
  })),
].filter((g) => size(g) && (props.takesPeople || !g.people.length)))
const size = (g: Group) => g.units.length + g.people.length + g.others.length
const chosen = ref<string[]>([])
const all = (part: 'units' | 'people' | 'others') =>
  [...new Set(groups.value.filter((g) => chosen.value.includes(g.title)).flatMap((g) => g[part]))]
function toggle({ title }: Group) {
  chosen.value = chosen.value.includes(title) ? chosen.value.filter((x) => x !== title) : [...chosen.value, title]
  emit('take', { units: all('units'), people: all('people') })
}
</script>

<template>
  <div class="note pile">
    <p class="chips" role="group" :aria-label="t('groups')">
      <button v-for="g in groups" :key="g.title" type="button" class="btn" :aria-pressed="chosen.includes(g.title)" @click="toggle(g)">
        {{ t('group', { title: g.title, n: size(g) }) }}
      </button>
      <a href="/app/registers?register=group" target="_blank" rel="noopener">{{ t('edit') }}</a>
    </p>
    <p v-if="all('others').length" class="amber wrap" role="status">▲ {{ t('others', { names: all('others').join(t('mark.and')) }) }}</p>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>
