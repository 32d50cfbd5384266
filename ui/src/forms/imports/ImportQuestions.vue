<script setup lang="ts">
// Words of the table that no field knows: one answer serves every cell that
// holds the word, and the next file.
import type { Import } from '../../shared/types'
import { openList, recentRows } from './trial'
import { t } from './words'

type Question = NonNullable<Import['questions']>[number]
defineProps<{ questions: Question[]; busy: boolean; earlier?: boolean }>()
const emit = defineEmits<{ answer: [answers: Record<string, Record<string, string>>] }>()
const answer = (q: Question, e: Event) => emit('answer', { [q.field]: { [q.value]: (e.target as HTMLSelectElement).value } })

function wording(q: Question) {
  if (q.value === recentRows) return t('ask.recent', { n: q.rows })
  if (!q.value) return t('ask.all', { column: q.header })
  return t(q.rows ? 'ask.word' : 'ask.earlier', { word: q.example ?? q.value, column: q.header, n: q.rows })
}
</script>

<template>
  <section class="questions" :aria-label="t(earlier ? 'ask.answers' : 'ask.title')">
    <h3 v-if="!earlier">{{ t('ask.title') }}</h3>
    <label v-for="q in questions" :key="`${q.field} ${q.value}`" class="row">
      <span class="word">{{ wording(q) }}</span>
      <select :value="q.answer ?? ''" :disabled="busy" @change="answer(q, $event)" @keydown.up.down="openList">
        <option value="">{{ t('ask.choose') }}</option>
        <option v-for="c in q.choices" :key="c.value" :value="c.value">{{ c.title }}</option>
      </select>
    </label>
  </section>
</template>

<style scoped>
.questions { display: grid; gap: 6px; }
.word { width: 360px; max-width: 100%; overflow-wrap: anywhere; }
select { width: 260px; max-width: 100%; }
</style>
