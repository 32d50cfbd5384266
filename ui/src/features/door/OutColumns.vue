<script setup lang="ts">
// The columns that go out to a system: its heading for each, and what stands below it.
import { ref } from 'vue'
import { readOutgoing, writeOutgoing, type Outgoing } from './mapping'
import { t } from './words'

const props = defineProps<{ fields: { key: string; title: string }[]; usual: string[]; problem?: string }>()
const lines = defineModel<string[]>()
const rows = ref((lines.value ?? []).map(readOutgoing))
function set(columns: Outgoing[]) {
  rows.value = columns
  lines.value = columns.map(writeOutgoing)
}
const usualTitles = () => props.usual.map((line) => props.fields.find((f) => f.key === readOutgoing(line).field)?.title)
</script>

<template>
  <fieldset class="pile" @input="set(rows)" @change="set(rows)">
    <legend>{{ t('columnsOut') }}</legend>
    <p v-if="!rows.length" class="row">
      <span class="soft">{{ usualTitles().join(t('mark.and')) }}</span>
      <button type="button" class="btn small" @click="set(usual.map(readOutgoing))">{{ t('ownColumns') }}</button>
    </p>
    <div v-for="(c, i) in rows" :key="i" class="row">
      <label class="field"><input v-model="c.heading" required pattern="[^=＝]+" :aria-label="t('theirHeading')"></label>
      <label class="field">
        <select v-model="c.field" :aria-label="t('holds', { heading: c.heading })">
          <option v-for="f in fields" :key="f.key" :value="f.key">{{ f.title }}</option>
          <option value="">{{ t('fixedValue') }}</option>
        </select>
      </label>
      <label v-if="!c.field" class="field"><input v-model="c.fixed" :aria-label="t('fixedValue')"></label>
      <button type="button" class="btn small" @click="set(rows.filter((other) => other !== c))">{{ t('dropColumn') }}</button>
    </div>
    <p v-if="rows.length">
      <button type="button" class="btn small" @click="set([...rows, { heading: '', field: 'result', fixed: '' }])">
        ＋ {{ t('addColumn') }}
      </button>
    </p>
    <small v-if="problem" class="error">{{ problem }}</small>
  </fieldset>
</template>

<style scoped src="./door.css" />
