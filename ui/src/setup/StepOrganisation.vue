<script setup lang="ts">
// Whether this box is a township's or the county's, and which: typed in, or chosen if a list was imported.
import { computed, ref, watch } from 'vue'
import ChoiceSelect from '../kit/ChoiceSelect.vue'
import FormField from '../kit/FormField.vue'
import RadioGroup from '../kit/RadioGroup.vue'
import type { Organisation } from '../shared/types'
import { t } from './words'

const props = defineProps<{ known: Organisation[]; errors: Record<string, string> }>()
const organisation = defineModel<string>('organisation', { required: true })
const name = defineModel<string>('name', { required: true })
const county = defineModel<string>('county', { required: true })
const older = defineModel<boolean>('older', { required: true })
const clock = defineModel<boolean>('clock', { required: true })
const digits = { township: 9, county: 6 }
const begun = organisation.value || (props.known.length === 1 ? props.known[0].code : '')
const level = ref<keyof typeof digits>(begun.length === digits.county ? 'county' : 'township')
const choices = computed(() =>
  props.known.filter((o) => o.level === level.value).map((o) => ({
    value: o.code, text: o.name + t('mark.aside', { text: o.code }), pinyin: o.pinyin, initials: o.initials,
  })),
)
const code = ref(organisation.value)
watch(level, () => (code.value = choices.value.length === 1 ? choices.value[0].value : ''))
// The box tells a county by the length of its code, so the first six digits of a township's code must not pass.
watch(code, (typed) => (organisation.value = typed.length === digits[level.value] ? typed.normalize('NFKC') : ''))
const left = ref(false)
const short = computed(() => (left.value && code.value && !organisation.value ? t('office.codeShort', { n: digits[level.value] }) : ''))
const levels = computed(() => (['township', 'county'] as const).map((value) => ({ value, text: t(`office.${value}`) })))
</script>

<template>
  <div class="form">
    <FormField :label="t('office.level')">
      <RadioGroup v-model="level" :label="t('office.level')" :choices="levels" />
    </FormField>
    <FormField v-if="choices.length" :label="t('setup.orgName')" control="s-org" required :error="errors.organisation">
      <ChoiceSelect id="s-org" :model-value="code" :choices="choices" @update:model-value="(v) => (code = (v as string) ?? '')" />
    </FormField>
    <template v-else>
      <FormField :label="t('setup.orgName')" control="s-name" required :error="errors.name">
        <input id="s-name" v-model="name" class="input" maxlength="60" :placeholder="t(`office.name.${level}`)" autocomplete="off">
      </FormField>
      <FormField :label="t('office.code', { n: digits[level] })" control="s-org" required :error="short || errors.organisation">
        <input
          id="s-org" v-model="code" class="input" :maxlength="digits[level]" inputmode="numeric" autocomplete="off" @blur="left = true"
        >
        <p class="soft">{{ t('office.codeHint', { n: digits[level] }) }}</p>
      </FormField>
      <FormField v-if="level === 'township'" :label="t('setup.county')" control="s-county" :error="errors.county_name">
        <input id="s-county" v-model="county" class="input" maxlength="60" autocomplete="off">
      </FormField>
      <p class="note">{{ t(`office.later.${level}`) }}</p>
    </template>
    <details :open="older || clock">
      <summary class="soft">{{ t('office.special') }}</summary>
      <div class="check-row">
        <label class="check"><input v-model="older" type="checkbox">{{ t('setup.olderCounty') }}</label>
        <label class="check"><input v-model="clock" type="checkbox">{{ t('office.clock') }}</label>
      </div>
    </details>
  </div>
</template>

<style scoped>
.form { display: grid; gap: 14px; }
</style>
