<script setup lang="ts">
// The terms of an agreement, put together from model clauses. The sum and the deadline are typed once and flow into the text.
import { computed, nextTick, watch } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { isOral, termsPath } from './agreement'
import ClausePicker from './ClausePicker.vue'
import CodeButtons from './CodeButtons.vue'
import { ownField, type CaseForm } from './form'
import { addClause, firstBlank, inFiguresAndCapitals, reword, wordingOf } from './terms'
import { t } from './words'

const props = defineProps<{ form: CaseForm }>()
const { step, record, field, input, value } = props.form
const manner = computed(() => value('performance_kind'))
const amount = computed(() => value('agreed_amount'))
const terms = computed(() => String(step.values.value[termsPath] ?? ''))
const wording = computed(() => wordingOf(amount.value, manner.value, value('perform_by')))
watch(wording, (now, before) => {
  const text = reword(terms.value, before, now)
  if (text !== terms.value) step.set(termsPath, text)
})
const facts = 'documents/agreement/0/facts'
const hasFacts = !!(record.fields.facts ?? record.fields[facts])
const factsInput = computed(() => {
  const given = field(facts, true, { lines: 3 })
  return { ...given, values: { [facts]: value(facts) ?? value('facts') } }
})
const instalments = computed(() => {
  const given = field('instalments', true)
  return { ...given, field: { ...given.field, fields: given.field.fields!.filter((f) => f.key !== 'paid_on') } }
})

async function add(clause: string) {
  step.set(termsPath, addClause(terms.value, clause, wording.value))
  await nextTick()
  const box = document.getElementById(`f-${termsPath.replace(/\//g, '-')}`) as HTMLTextAreaElement
  box.focus()
  box.setSelectionRange(...firstBlank(terms.value))
}
</script>

<template>
  <div class="fields">
    <CodeButtons v-bind="field('performance_kind', true)" />
    <FieldInput v-bind="field('agreed_amount')" />
    <FieldInput v-if="manner === 'dated'" v-bind="field('perform_by', true)" />
    <FieldInput v-if="manner === 'immediate'" class="oral" v-bind="input(ownField('oral', 'bool', t('oral')))" />
    <FieldInput v-if="manner === 'instalments'" v-bind="instalments" />
  </div>
  <ClausePicker :record="record" @pick="add" />
  <div class="fields">
    <FieldInput v-bind="field(termsPath, true, { lines: 5 })" :aside="typeof amount === 'number' ? inFiguresAndCapitals(amount) : ''" />
    <FieldInput v-if="!hasFacts" v-bind="factsInput" />
  </div>
  <details class="rest">
    <summary>{{ t('agreementRest') }}</summary>
    <div class="fields">
      <FieldInput v-if="hasFacts" v-bind="factsInput" />
      <template v-if="!isOral(form)">
        <FieldInput v-bind="field('documents/agreement/0/responsibilities')" />
        <FieldInput v-bind="field('documents/agreement/0/signed_on')" :aside="t('signedOn')" />
      </template>
    </div>
  </details>
</template>

<style scoped>
.oral { align-self: end; }
</style>
