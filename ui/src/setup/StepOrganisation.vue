<script setup lang="ts">
// Whether this box is a township's or the county's, and which: typed in, or chosen if a list was imported.
import { computed, ref, watch } from 'vue'
import ChoiceSelect from '../forms/ChoiceSelect.vue'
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
</script>

<template>
  <div class="form">
    <el-form-item :label="t('office.level')">
      <el-radio-group v-model="level">
        <el-radio value="township">{{ t('office.township') }}</el-radio>
        <el-radio value="county">{{ t('office.county') }}</el-radio>
      </el-radio-group>
    </el-form-item>
    <el-form-item v-if="choices.length" :label="t('setup.orgName')" label-for="s-org" required :error="errors.organisation">
      <ChoiceSelect id="s-org" :model-value="code" :choices="choices" @update:model-value="(v) => (code = (v as string) ?? '')" />
    </el-form-item>
    <template v-else>
      <el-form-item :label="t('setup.orgName')" label-for="s-name" required :error="errors.name">
        <el-input id="s-name" v-model="name" maxlength="60" :placeholder="t(`office.name.${level}`)" />
      </el-form-item>
      <el-form-item :label="t('office.code', { n: digits[level] })" label-for="s-org" required :error="short || errors.organisation">
        <el-input id="s-org" v-model="code" :maxlength="digits[level]" inputmode="numeric" @blur="left = true" />
        <p class="soft">{{ t('office.codeHint', { n: digits[level] }) }}</p>
      </el-form-item>
      <el-form-item v-if="level === 'township'" :label="t('setup.county')" label-for="s-county" :error="errors.county_name">
        <el-input id="s-county" v-model="county" maxlength="60" />
      </el-form-item>
      <p class="note">{{ t(`office.later.${level}`) }}</p>
    </template>
    <details :open="older || clock">
      <summary class="soft">{{ t('office.special') }}</summary>
      <el-checkbox v-model="older">{{ t('setup.olderCounty') }}</el-checkbox>
      <el-checkbox v-model="clock">{{ t('office.clock') }}</el-checkbox>
    </details>
  </div>
</template>

<style scoped>
.form { display: grid; gap: 14px; }
</style>
