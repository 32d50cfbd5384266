<script setup lang="ts">
// One field of a kind, as its definition says; groups repeat.
import { computed } from 'vue'
import ChoiceSelect from '../kit/ChoiceSelect.vue'
import DatePicker from '../kit/DatePicker.vue'
import FeatureSlot from '../kit/FeatureSlot.vue'
import FormField from '../kit/FormField.vue'
import RadioGroup from '../kit/RadioGroup.vue'
import { useField, type FieldProps } from '../shared/field'
import { say, t } from '../shared/i18n'
import { slots } from '../shared/slots/field'
import type { Choice } from '../shared/choices'
import EntryField from '../shared/EntryField.vue'
import { isRead, written } from '../shared/typed'
import GroupInput from './GroupInput.vue'

const props = defineProps<FieldProps>()
const emit = defineEmits<{ change: [path: string, value: unknown] }>()

const fewEnough = 5 // choices that stand side by side,
const shortEnough = 48 // as far as their words are no longer, in Latin letters
const { id, type, choices, hint, problem, value, text, enter, leave } = useField(props, (p, v) => emit('change', p, v))
const wide = computed(() => (props.field.lines ?? 1) > 1)
const length = (c: Choice) => [...c.text].reduce((n, letter) => n + (letter > '\u2e80' ? 2 : 1), 4)
const short = computed(() => choices.value.length <= fewEnough && choices.value.reduce((n, c) => n + length(c), 0) <= shortEnough)
const segmented = computed(() => type.value === 'code' && short.value && (props.required || !!props.field.default))

// The calendar takes what is typed only when it is left, so that is read here.
const dated = computed(() => type.value === 'date' || type.value === 'time')
const day = computed(() => (isRead(type.value, value.value) ? written(type.value, value.value) : ''))
let typed = ''
function typeDay(e: Event) {
  if (dated.value) text.value = typed = (e.target as HTMLInputElement).value
}
function pick(s: string) {
  if (!typed) text.value = s
}
function left() {
  typed = ''
  leave()
}
</script>

<template>
  <GroupInput v-if="type === 'group'" v-slot="member" v-bind="props" @change="(p, v) => emit('change', p, v)">
    <FieldInput
      :field="member.field" :path="member.path" :values="values" :errors="errors" :standing="standing" :required="member.field.required"
      @change="(p, v) => emit('change', p, v)"
    />
  </GroupInput>
  <FormField
    v-else :class="{ wide }" :error="problem" :required="required" :control="segmented || type === 'bool' ? undefined : id"
    :label="type === 'bool' && !aside ? undefined : say(field.title)" :aside="aside" @focusin="enter" @focusout="left" @input="typeDay"
  >
    <label v-if="type === 'bool'" class="check">
      <input :id="id" v-model="value" type="checkbox">
      <span>{{ say(field.title) }}<b v-if="required" class="red" aria-hidden="true"> *</b></span>
    </label>
    <RadioGroup v-else-if="segmented" :id="id" v-model="value" segmented :label="say(field.title)" :choices="choices" />
    <ChoiceSelect v-else-if="type === 'code' || type === 'org' || type === 'account'" :id="id" v-model="value" counts :choices="choices" />
    <ChoiceSelect v-else-if="type === 'codes' || type === 'orgs'" :id="id" v-model="value" counts multiple :choices="choices" />
    <EntryField v-else-if="type === 'ref'" v-bind="props" :id="id" :hint="hint" @change="(p, v) => emit('change', p, v)" />
    <input v-else-if="type === 'int'" :id="id" v-model="text" class="input" inputmode="numeric" :placeholder="hint" autocomplete="off">
    <span v-else-if="type === 'money'" class="input-frame money">
      <input :id="id" v-model="text" class="input" inputmode="decimal" autocomplete="off">
      <span class="input-end">{{ t('form.yuan') }}</span>
    </span>
    <DatePicker v-else-if="dated" :id="id" :model-value="day" :with-time="type === 'time'" @update:model-value="pick" />
    <textarea
      v-else-if="wide" :id="id" v-model="value" class="input" autocomplete="off" :rows="field.lines" :placeholder="hint"
      :aria-required="required"
    />
    <input v-else :id="id" v-model="value" class="input" autocomplete="off" :placeholder="hint" :aria-required="required">
    <slot v-if="wide" :id="id" name="below" />
    <FeatureSlot v-if="wide" at="below" :slots="slots" :context="{ path, text: String(value ?? '') }" />
  </FormField>
</template>

<style scoped>
.wide { grid-column: 1 / -1; }
.money > .input:lang(en) { padding-right: 48px; }
.money > .input-end { pointer-events: none; }
</style>
