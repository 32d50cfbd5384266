<script setup lang="ts">
// The terms of an agreement, put together from model clauses. Sum, deadline and names are typed once and flow into the text.
import { computed, nextTick, reactive, ref, watch } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import ChoiceSelect from '../../kit/ChoiceSelect.vue'
import FormField from '../../kit/FormField.vue'
import { proposeRest } from './again'
import { aboutFacts, factsPath as facts, isOral, termsPath } from './agreement'
import { yuan } from './case'
import ClausePicker from './ClausePicker.vue'
import CodeButtons from './CodeButtons.vue'
import { ownField, type CaseForm } from './form'
import { useParties, withParties } from './parties'
import { addClause, firstBlank, inFiguresAndCapitals, rename, reword, usableNames, wordingOf } from './terms'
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
const earlier = record.state === 'mediating' && record.settlement?.paid ? record.settlement : undefined
proposeRest(props.form)
const factsInput = computed(() => {
  const given = field(facts, true, { lines: 3 })
  return { ...given, values: { [facts]: value(facts) ?? value('facts') } }
})
const instalments = computed(() => {
  const given = field('instalments', true)
  // The form holds the whole plan, so any instalment can be removed.
  return { ...given, standing: {}, field: { ...given.field, fields: given.field.fields!.filter((f) => f.key !== 'paid_on') } }
})

const { all, of, side, total, named } = useParties(props.form)
const typedNames = computed(() => Array.from({ length: Math.max(-1, ...all.value) + 1 }, (_, n) => String(of(n, 'name') ?? '').trim()))
let names = typedNames.value
watch(typedNames, (typed) => {
  const now = usableNames(names, typed)
  const text = rename(terms.value, names, now)
  names = now
  if (text !== terms.value) step.set(termsPath, text)
})

// The box asks which sum is the agreed one if the terms name others. An answer holds only for the terms that it was given for.
const question = ref('')
watch(() => step.errors.value.agreed_sum, (asked) => { question.value = asked ?? question.value })
watch(terms, () => {
  question.value = ''
  if (step.inputs.value.agreed_sum) step.setInput('agreed_sum', undefined)
})
const unanswered = computed(() => (step.errors.value.agreed_sum ? { agreed_sum: t('answerIt') } : {}) as Record<string, string>)
const paid = record.settlement?.correctable ? record.settlement.paid ?? 0 : 0
const overpaid = computed(() => (typeof amount.value === 'number' ? paid - amount.value : 0))

// The agreed amount follows the parties' own sums, until the mediator types another.
const shares = computed(() => total(side('applicant')) || total(side('respondent')))
watch(shares, (sum, before) => {
  if (sum && (!amount.value || amount.value === before)) step.set('agreed_amount', sum)
}, { immediate: true })

const usual = { performs: 'respondent', receives: 'applicant' }
type Part = keyof typeof usual
const chosen = reactive<Partial<Record<Part, number[]>>>({})
const parties = computed(() => all.value.map((n) => ({ value: String(n), text: named([n]) })))
const who = (part: Part) => chosen[part] ?? side(usual[part])

async function add(clause: string) {
  step.set(termsPath, addClause(terms.value, withParties(clause, named(who('performs')), named(who('receives'))), wording.value))
  await nextTick()
  const box = document.getElementById(`f-${termsPath.replace(/\//g, '-')}`) as HTMLTextAreaElement
  box.focus()
  box.setSelectionRange(...firstBlank(terms.value))
}
</script>

<template>
  <p v-if="earlier" class="note">{{ t('paidBefore', { paid: yuan(earlier.paid), owed: yuan(earlier.owed) }) }}</p>
  <p v-if="earlier && shares > Number(amount)" class="note">{{ t('shareOut', { sum: yuan(shares - Number(amount)) }) }}</p>
  <div class="fields">
    <FieldInput v-bind="factsInput" :aside="aboutFacts(factsInput.values[facts])" />
    <CodeButtons v-bind="field('performance_kind', true)" />
    <FieldInput v-bind="field('agreed_amount')" />
    <FieldInput v-if="manner === 'dated'" v-bind="field('perform_by', true)" />
    <FieldInput
      v-if="manner === 'immediate' && !record.settlement?.correctable" class="oral" v-bind="input(ownField('oral', 'bool', t('oral')))"
    />
    <FieldInput v-if="manner === 'instalments'" v-bind="instalments" />
  </div>
  <p v-if="overpaid > 0" class="note" role="status">▲ {{ t('belowPaid', { paid: yuan(paid), sum: yuan(overpaid) }) }}</p>
  <div class="fields">
    <FormField v-for="(_, part) in usual" :key="part" class="double" :label="t(part)" :control="`f-${part}`">
      <ChoiceSelect
        :id="`f-${part}`" :model-value="who(part).map(String)" multiple complete required :named="2" :choices="parties"
        @update:model-value="chosen[part] = ($event as string[]).map(Number)"
      />
    </FormField>
  </div>
  <ClausePicker :record="record" @pick="add" />
  <div class="fields">
    <FieldInput v-bind="field(termsPath, true, { lines: 5 })" :aside="typeof amount === 'number' ? inFiguresAndCapitals(amount) : ''" />
  </div>
  <div v-if="question" class="fields">
    <p class="whole note" role="alert">{{ question }}</p>
    <FieldInput v-bind="input(ownField('agreed_sum', 'money', t('agreedSum')), true)" :errors="unanswered" />
  </div>
  <details v-if="!isOral(form)" class="rest">
    <summary>{{ t('agreementRest') }}</summary>
    <div class="fields">
      <FieldInput v-bind="field('documents/agreement/0/responsibilities')" />
      <FieldInput v-bind="field('documents/agreement/0/signed_on')" :aside="t('signedOn')" />
    </div>
  </details>
</template>

<style scoped>
.oral { align-self: end; }
</style>
