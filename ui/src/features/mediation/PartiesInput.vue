<script setup lang="ts">
// The parties of a case, one line each. Their other particulars are folded away.
import { computed } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { itemsOf } from '../../shared/group'
import type { CaseForm } from './form'
import { t } from './words'

/** `inLine` names the particulars that are asked at once. */
const props = defineProps<{ form: CaseForm; inLine: string[] }>()
const { step, record, field } = props.form
const standing = itemsOf('parties', Object.keys(record.fields))
const parties = computed(() => {
  const typed = Object.keys(step.values.value).filter((path) => step.values.value[path] !== undefined)
  return itemsOf('parties', [...typed, ...Object.keys(record.fields)])
})
const rest = field('parties').field.fields!.map((f) => f.key).filter((key) => key !== 'signed' && !props.inLine.includes(key))
const required = (key: string) => ['name', 'role', 'consent'].includes(key)
/** A name that stands is shown in full to those who may read it, and is sent only if it is typed over. */
function particular(n: number, key: string) {
  const path = `parties/${n}/${key}`
  const given = field(path, required(key) && key !== 'role')
  return { ...given, values: { [path]: record.fields[path]?.full, ...given.values } }
}
function add() {
  const n = Math.max(-1, ...parties.value) + 1
  for (const [key, v] of Object.entries({ role: 'respondent', kind: 'person', consent: 'asked' })) step.set(`parties/${n}/${key}`, v)
}
function remove(n: number) {
  for (const path of Object.keys(step.values.value)) if (path.startsWith(`parties/${n}/`)) step.set(path, undefined)
}
</script>

<template>
  <div class="parties" :class="{ 'is-error': step.errors.value.parties }">
    <fieldset v-for="n in parties" :key="n" :aria-label="t('party', { n: n + 1 })">
      <div class="fields"><FieldInput v-for="key in inLine" :key="key" v-bind="particular(n, key)" /></div>
      <details class="rest">
        <summary class="small">{{ t('particulars') }}</summary>
        <div class="fields"><FieldInput v-for="key in rest" :key="key" v-bind="particular(n, key)" /></div>
      </details>
      <button v-if="!standing.includes(n)" type="button" class="btn link small remove" @click="remove(n)">{{ t('removeParty') }}</button>
    </fieldset>
    <p v-if="step.errors.value.parties" class="error">{{ step.errors.value.parties }}</p>
    <button type="button" class="btn small" @click="add">＋ {{ t('addParty') }}</button>
  </div>
</template>

<style scoped>
fieldset { position: relative; min-width: 0; margin: 0; padding: 0; border: 0; }
.remove { position: absolute; top: -4px; right: 0; }
details { margin: -6px 0 6px; }
.parties { margin-bottom: 8px; }
</style>
