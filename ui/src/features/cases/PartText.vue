<script setup lang="ts">
// The text of a case with what was replaced in it. What only may be a name can be
// brought back by a press; everything can be written anew.
import { computed, ref, watch } from 'vue'
import type { components } from '../../shared/schema'
import { t } from './words'

type Piece = components['schemas']['Piece']

const props = defineProps<{ pieces: Piece[]; rows: number; label: string }>()
const text = defineModel<string>({ required: true })
const kept = ref(new Set<number>())
const editing = ref(false)
const shown = (p: Piece, i: number) => (kept.value.has(i) ? p.was! : p.text)
const composed = computed(() => props.pieces.map(shown).join(''))
watch(composed, (now) => { text.value = now }, { immediate: true })
function toggle(i: number) {
  const next = new Set(kept.value)
  if (!next.delete(i)) next.add(i)
  kept.value = next
}
</script>

<template>
  <textarea v-if="editing || !pieces.length" v-model="text" class="input" :rows="rows" :aria-label="label" autocomplete="off" />
  <div v-else class="text">
    <template v-for="(p, i) in pieces" :key="i">
      <span v-if="!p.was">{{ p.text }}</span>
      <mark v-else-if="p.sure" class="sure">{{ p.text }}</mark>
      <button
        v-else
        type="button"
        class="maybe"
        :class="{ kept: kept.has(i) }"
        :title="t(kept.has(i) ? 'hide' : 'back', { was: p.was })"
        @click="toggle(i)"
      >
        {{ shown(p, i) }}
      </button>
    </template>
    <button type="button" class="btn link edit" @click="editing = true">✎ {{ t('edit') }}</button>
  </div>
</template>

<style scoped>
.text { width: 100%; padding: 10px 12px; border: 1px solid var(--line); border-radius: 6px; line-height: 1.9; white-space: pre-wrap; }
.sure { padding: 0 3px; border-radius: 3px; background: var(--line); color: inherit; }
.maybe {
  padding: 0 4px; border: 0; border-bottom: 2px solid var(--amber); border-radius: 3px;
  background: var(--amber-pale); color: inherit; font: inherit; cursor: pointer;
}
.maybe.kept { border-bottom-style: dashed; background: none; }
.edit { margin-left: 8px; }
</style>
