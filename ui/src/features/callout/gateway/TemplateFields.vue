<script setup lang="ts">
// An approved template, and what each of its variables stands for. Aliyun's have names, those of Cloud MAS only an order.
import { computed } from 'vue'
import TextField from '../../../forms/TextField.vue'
import { meanings, placeName, preview, variablesOf, type Template } from './presets'
import { t, templateExamples } from './words'

const props = defineProps<{
  purpose: 'callout' | 'citizen' | 'reminder'; named: boolean; problemOf: (field: string) => string | undefined
}>()
const template = defineModel<Template>({ required: true })
const mostVariables = 10
const general = ['organisation', 'phone', 'time']
const allowed = computed(() => ({ callout: meanings, citizen: general, reminder: ['reason', ...general] })[props.purpose])
const text = computed({
  get: () => template.value.text ?? '',
  set: (text) => (template.value = { ...template.value, text, variables: variablesOf(text, allowed.value, template.value.variables) }),
})
const count = computed({
  get: () => template.value.variables?.length ?? 0,
  set: (length) => {
    const variables = Array.from({ length }, (_, i) => template.value.variables?.[i] ?? { means: '' })
    template.value = { ...template.value, variables }
  },
})
const problem = computed(() => props.problemOf(`${props.purpose}/variables`))
</script>

<template>
  <div class="pile template" role="group" :aria-label="t(`template.${purpose}`)">
    <b>{{ t(`template.${purpose}`) }}</b>
    <div class="across">
      <TextField v-model="template.code" :label="t('code')" :problem="problemOf(`${purpose}/code`)" />
      <TextField v-if="named" v-model="text" class="wide" :label="t('approved')" :example="templateExamples[purpose]" />
      <label v-else class="field">
        {{ t('count') }}
        <select v-model="count"><option v-for="n in mostVariables + 1" :key="n" :value="n - 1">{{ n - 1 }}</option></select>
      </label>
    </div>
    <div v-if="count" class="across">
      <label v-for="(v, i) in template.variables" :key="v.name ?? i" class="field">
        {{ v.name ? t('named', { name: v.name }) : t('numbered', { n: i + 1 }) }}
        <select v-model="v.means" :aria-invalid="!!problem && !v.means">
          <option value="" disabled>{{ t('choose') }}</option>
          <option v-for="m in allowed" :key="m" :value="m">{{ placeName(m) }}</option>
        </select>
      </label>
    </div>
    <small v-if="problem" class="error">{{ problem }}</small>
    <p v-if="text" class="soft wrap">{{ t('preview', { text: preview(template) }) }}</p>
  </div>
</template>

<style scoped src="../../door/door.css" />
<style scoped>
.template { padding-left: 12px; border-left: 3px solid var(--line); }
@media (min-width: 900px) { .wide { grid-column: span 2; } }
</style>
