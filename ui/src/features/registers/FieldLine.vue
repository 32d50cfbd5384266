<script setup lang="ts">
// One field of a register's form, with its choices below it.
import type { components } from '../../shared/schema'
import { t } from './words'

type Field = components['schemas']['FormField']

const field = defineModel<Field>({ required: true })
const props = defineProps<{ no: number; table: string; problem?: string }>()
const emit = defineEmits<{ move: [by: number]; remove: [] }>()
const kinds = ['text', 'long', 'one', 'many', 'village', 'person', 'phone', 'number', 'money', 'date', 'yes', 'place'] as const
const isName = () => field.value.key === 'title'
const chooses = () => field.value.kind === 'one' || field.value.kind === 'many'
function add() {
  field.value.options = [...(field.value.options ?? []), { title: '' }]
}
function offerOptions() {
  if (chooses() && !props.table && !field.value.options?.length) add()
}
</script>

<template>
  <tbody>
    <tr :class="{ 'is-error': problem }">
      <td><input :id="`r-f${no}`" v-model="field.title" class="input" :maxlength="30" :aria-label="t('fieldTitle')" autocomplete="off"></td>
      <td>
        <select
          :id="`r-k${no}`" v-model="field.kind" class="input" :disabled="isName()" :aria-label="t('fieldKind')" @change="offerOptions"
        >
          <option v-for="k in kinds" :key="k" :value="k">{{ t(`kind.${k}`) }}</option>
        </select>
      </td>
      <td><input v-model="field.required" type="checkbox" :disabled="isName()" :aria-label="`${field.title} ${t('required')}`"></td>
      <td><input v-model="field.listed" type="checkbox" :disabled="isName()" :aria-label="`${field.title} ${t('listed')}`"></td>
      <td><input v-model="field.unique" type="checkbox" :aria-label="`${field.title} ${t('unique')}`"></td>
      <td class="tools">
        <template v-if="!isName()">
          <button type="button" class="btn link" :aria-label="`${t('up')} ${field.title}`" @click="emit('move', -1)">↑</button>
          <button type="button" class="btn link" :aria-label="`${t('down')} ${field.title}`" @click="emit('move', 1)">↓</button>
          <button type="button" class="btn link" :aria-label="`${t('remove')} ${field.title}`" @click="emit('remove')">✕</button>
        </template>
      </td>
    </tr>
    <tr v-if="chooses()">
      <td colspan="6" class="options">
        <span v-if="table" class="soft">{{ t('released', { table }) }}</span>
        <template v-else>
          <span class="soft">{{ t('options') }}</span>
          <span v-for="(o, i) in field.options" :key="i" class="option">
            <input
              :id="`r-o${no}-${i}`" v-model="o.title" class="input" :maxlength="30" :aria-label="`${field.title} ${t('options')} ${i + 1}`"
              autocomplete="off"
            >
            <button type="button" class="btn link" :aria-label="`${t('remove')} ${o.title}`" @click="field.options?.splice(i, 1)">✕</button>
          </span>
          <button type="button" class="btn link" @click="add">＋ {{ t('optionAdd') }}</button>
        </template>
      </td>
    </tr>
    <tr v-if="problem"><td colspan="6" class="error">{{ problem }}</td></tr>
  </tbody>
</template>

<style scoped>
td:first-child { min-width: 160px; }
td:nth-child(2) { width: 190px; }
.tools { white-space: nowrap; }
.btn { padding: 6px; }
table.data td.options { padding: 2px 8px 10px 24px; }
.options > .soft { margin-right: 8px; }
.option { display: inline-flex; align-items: center; width: 170px; margin: 2px 6px 2px 0; }
</style>
