<script setup lang="ts">
// A value as it will be stored, with what the spreadsheet displayed where that differs.
import { nextTick, ref, useId, watch } from 'vue'
import type { components } from '../../shared/schema'
import type { Import } from '../../shared/types'
import { t } from './words'

type Schemas = components['schemas']

const props = defineProps<{
  cell: Schemas['ImportCell']
  column: Import['columns'][number]
  unused: boolean
  editing: boolean
  tabStop: boolean
  busy: boolean
}>()
const emit = defineEmits<{ open: []; close: []; move: [e: KeyboardEvent]; correct: [how: Schemas['ImportEdit']['do'], value: string] }>()
const typed = ref('')
const field = ref<HTMLInputElement | HTMLTextAreaElement>()
const offers = useId()
const isLong = () => props.cell.value.length > 30 || props.cell.value.includes('\n')
watch(() => props.editing, async (editing) => {
  if (!editing) return
  typed.value = props.cell.value || (props.column.offers ? '' : props.cell.shown ?? '')
  await nextTick()
  field.value?.focus()
  field.value?.select()
})
function enter(e: KeyboardEvent) {
  if (e.isComposing) return
  e.preventDefault()
  emit('correct', 'correct', typed.value)
}
</script>

<template>
  <td :class="[cell.state, { unused, long: isLong() }]">
    <div v-if="editing" class="editor" @keydown.esc.stop.prevent="emit('close')">
      <textarea v-if="isLong()" ref="field" v-model="typed" rows="4" :aria-label="column.header" @keydown.enter.exact="enter" />
      <input v-else ref="field" v-model="typed" :list="offers" :aria-label="column.header" @keydown.enter="enter">
      <datalist :id="offers"><option v-for="(offer, i) in column.offers" :key="i" :value="offer" /></datalist>
      <span class="row">
        <button type="button" class="btn small main" :disabled="busy" @click="emit('correct', 'correct', typed)">
          {{ t('grid.correct') }}
        </button>
        <button type="button" class="btn small" :disabled="busy" @click="emit('correct', 'correct_equal', typed)">
          {{ t('grid.correctEqual') }}
        </button>
        <button v-if="cell.state === 'corrected'" type="button" class="btn small" :disabled="busy" @click="emit('correct', 'restore', '')">
          {{ t('grid.restore') }}
        </button>
        <button type="button" class="btn link small" @click="emit('close')">{{ t('common.cancel') }}</button>
      </span>
    </div>
    <button
      v-else type="button" class="value" data-cell :tabindex="tabStop ? 0 : -1" :title="isLong() ? cell.value : undefined"
      :aria-label="cell.value ? undefined : t('grid.empty', { column: column.header })"
      @click="emit('open')" @keydown="emit('move', $event)"
    >
      <span>{{ cell.value }}</span>
    </button>
    <small v-if="cell.shown || cell.struck" class="shown">
      {{ t('grid.shown') }}<s v-if="cell.struck">{{ cell.struck }}</s> {{ cell.shown ?? cell.value }}
    </small>
    <small v-if="cell.why" class="why">{{ cell.state === 'wrong' ? '✕' : '▲' }} {{ cell.why }}</small>
    <small v-else-if="cell.state === 'corrected'" class="green">✓ {{ t('grid.corrected') }}</small>
  </td>
</template>

<style scoped>
td { min-width: 96px; max-width: 260px; overflow-wrap: anywhere; }
td.long, td.doubtful, td.wrong { min-width: 200px; }
td.unused { color: var(--soft); font-style: italic; }
td.doubtful { background: var(--amber-pale) !important; }
td.wrong { background: var(--red-pale) !important; }
.value {
  width: 100%; min-height: 24px; padding: 0; border: 0; background: none; color: inherit; font: inherit; text-align: left; cursor: text;
}
.value span, .shown { display: -webkit-box; overflow: hidden; -webkit-box-orient: vertical; -webkit-line-clamp: 3; }
.shown { color: var(--soft); }
.why, .green { display: block; }
.doubtful .why { color: var(--amber); }
.wrong .why { color: var(--red); }
.editor { display: grid; gap: 4px; min-width: 250px; font-style: normal; }
.editor .row { gap: 4px; }
</style>
