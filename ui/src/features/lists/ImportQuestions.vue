<script setup lang="ts">
// Words of the table that no field knows: one answer serves every cell that
// holds the word, and the next file.
import type { Import } from '../../shared/types'
import { t } from './words'

type Question = NonNullable<Import['questions']>[number]
defineProps<{ questions: Question[]; busy: boolean }>()
const emit = defineEmits<{ answer: [answers: Record<string, Record<string, string>>] }>()
const answer = (q: Question, meaning: string) => emit('answer', { [q.field]: { [q.value]: meaning } })

function wording(q: Question) {
  if (q.field === 'state' && q.value === '≤60') return t('import.askRecent', { n: q.rows })
  return q.value ? t('import.ask', { word: q.value, column: q.header, n: q.rows }) : t('import.askAll', { column: q.header })
}
</script>

<template>
  <section class="questions" :aria-label="t('import.asks')">
    <h3>{{ t('import.asks') }}</h3>
    <div v-for="q in questions" :key="`${q.field} ${q.value}`" class="row">
      <span class="word">{{ wording(q) }}</span>
      <el-select
        class="meaning"
        :model-value="undefined"
        filterable
        :disabled="busy"
        :placeholder="t('import.choose')"
        :aria-label="q.value || q.header"
        @change="(v: string) => answer(q, v)"
      >
        <el-option v-for="c in q.choices" :key="c.value" :value="c.value" :label="c.title" />
      </el-select>
    </div>
  </section>
</template>

<style scoped>
.questions { display: grid; gap: 8px; }
.word { min-width: 320px; overflow-wrap: anywhere; }
.meaning { width: 260px; }
</style>
