<script setup lang="ts">
// One way: which provider takes it, and what that provider needs to know.
import { computed } from 'vue'
import TextField from '../../../forms/TextField.vue'
import PatternField from './PatternField.vue'
import { fresh, none, presets, untried, type Provider, type Way } from './presets'
import TemplateFields from './TemplateFields.vue'
import { t, type Key } from './words'

const props = defineProps<{ way: Way; errors: Record<string, string> }>()
const provider = defineModel<Provider>({ required: true })
const choices = computed(() => [none, ...Object.keys(presets).filter((name) => presets[name]?.ways.includes(props.way))])
const left: Record<string, Provider | undefined> = {} // Looking at another provider loses nothing that was typed.
const preset = computed({
  get: () => provider.value.preset,
  set: (name) => {
    left[provider.value.preset] = provider.value
    provider.value = left[name] ?? fresh(name, props.way)
  },
})
const fields = computed(() => presets[preset.value]?.fields.filter((f) => !f.only || f.only === props.way) ?? [])
const problemOf = (field: string) => props.errors[`${props.way === 'group' ? 'group' : `${props.way}/provider`}/${field}`]

const purposes = computed(() => {
  if (preset.value !== 'aliyun' && preset.value !== 'mas') return []
  return props.way === 'sms' && provider.value.callout ? (['callout', 'citizen', 'reminder'] as const) : (['callout'] as const)
})
function toggle(purpose: 'callout' | 'citizen' | 'reminder') {
  const template = provider.value[purpose] ? undefined : { code: '' }
  const dependent = purpose === 'callout' ? { citizen: undefined, reminder: undefined } : {}
  provider.value = { ...provider.value, ...dependent, [purpose]: template }
}
</script>

<template>
  <section class="pile way" :aria-label="t(`way.${way}`)">
    <h2>{{ t(`way.${way}`) }}</h2>
    <label class="field choice">
      {{ t('through') }}
      <select v-model="preset">
        <option v-for="name in choices" :key="name" :value="name">{{ t(`preset.${name}` as Key) }}</option>
      </select>
    </label>
    <template v-if="fields.length">
      <p class="soft">{{ t(`about.${preset}` as Key) }}</p>
      <p v-if="untried.includes(preset)" class="note">▲ {{ t('untried') }}</p>
      <div class="across">
        <template v-for="f in fields" :key="`${preset}.${f.name}`">
          <PatternField
            v-if="f.places" v-model="provider[f.name]" :label="t(f.label)" :places="f.places" :example="f.example"
            :problem="problemOf(f.name)"
          />
          <TextField
            v-else v-model="provider[f.name]" :label="t(f.label)" :type="f.name === 'secret' ? 'password' : 'text'"
            :example="f.name === 'secret' && provider.has_secret ? t('kept') : f.example" :problem="problemOf(f.name)"
          />
        </template>
      </div>
    </template>
    <template v-for="purpose in purposes" :key="purpose">
      <label v-if="purpose !== 'callout' || preset === 'mas'" class="row">
        <input type="checkbox" :checked="!!provider[purpose]" @change="toggle(purpose)"> {{ t(`use.${purpose}`) }}
      </label>
      <TemplateFields
        v-if="provider[purpose]" v-model="provider[purpose]" :purpose="purpose" :named="preset === 'aliyun'" :problem-of="problemOf"
      />
    </template>
  </section>
</template>

<style scoped src="../../door/door.css" />
<style scoped>
.way { padding-bottom: 16px; border-bottom: 1px solid var(--line); }
.choice { max-width: 420px; }
</style>
