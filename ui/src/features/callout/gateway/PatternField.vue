<script setup lang="ts">
// An address or a body with placeholders, which buttons insert at the cursor.
import { computed, nextTick, ref } from 'vue'
import { asStored, inWords, placeName } from './presets'
import { t } from './words'

defineProps<{ label: string; places: string[]; example?: string; problem?: string }>()
const stored = defineModel<string>()
const typed = computed({ get: () => inWords(stored.value), set: (text) => (stored.value = asStored(text)) })
const input = ref<HTMLInputElement>()

async function insert(place: string) {
  const box = input.value
  if (!box) return
  const before = `${typed.value.slice(0, box.selectionStart ?? undefined)}{${placeName(place)}}`
  typed.value = before + typed.value.slice(box.selectionEnd ?? typed.value.length)
  await nextTick()
  box.focus()
  box.setSelectionRange(before.length, before.length)
}
</script>

<template>
  <div class="pattern">
    <label class="field">
      {{ label }}
      <input ref="input" v-model="typed" :placeholder="inWords(example)" :aria-invalid="!!problem" autocomplete="off">
      <small v-if="problem" class="error">{{ problem }}</small>
    </label>
    <p v-if="places.length" class="row soft small">
      {{ t('insert') }}
      <button v-for="p in places" :key="p" type="button" class="btn small" @click="insert(p)">{{ placeName(p) }}</button>
    </p>
  </div>
</template>

<style scoped>
.pattern { display: grid; grid-column: 1 / -1; gap: 6px; }
.row { flex-wrap: wrap; }
</style>
