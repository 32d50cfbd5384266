<script setup lang="ts">
// One or several of many, found by characters, pinyin or initials. Enter
// takes the first that fits. In a form (`counts`) letters that were typed and
// left count as what they mean. The library stays still while an input method composes.
import { ElOption, ElSelect } from 'element-plus'
import 'element-plus/es/components/select/style/css'
import { computed, ref } from 'vue'
import { meant } from '../shared/field'
import { t } from '../shared/i18n'
import { matches, type Choice } from '../shared/choices'
import { useElement } from './element'

type Chosen = string | string[] | undefined
const props = defineProps<{
  choices: Choice[]
  id?: string
  multiple?: boolean
  counts?: boolean
  label?: string
  placeholder?: string
  /** There is no button that clears the choice. */
  required?: boolean
  /** The open list holds every choice, not only the first sixty. */
  complete?: boolean
  /** How many of several choices are named in the field. The rest are counted. */
  named?: number
}>()
const { popupParent } = useElement()
const model = defineModel<Chosen>({ required: true })
const typed = ref('')
const open = ref(false)
/** before is what was chosen when somebody began to type. */
const before = ref<Chosen>()
// A form has many lists: a closed one holds what Enter may take, no more.
const most = computed(() => (!open.value ? 8 : props.complete ? Infinity : 60))

function type(letters: string) {
  if (!letters && !typed.value) return
  if (!typed.value) before.value = model.value
  typed.value = letters
  if (!props.counts) return
  const word = letters.trim() && meant(props.choices, letters)
  if (props.multiple) model.value = [...new Set([...(before.value ?? []), ...(word ? [word] : [])])]
  else model.value = word || before.value
}
/** escape takes back what was typed. With its list closed the library keeps
 *  the key to itself, though it belongs to the dialog around. */
function escape(e: KeyboardEvent) {
  if (typed.value) type('')
  if (open.value) return
  e.stopPropagation()
  ;(e.currentTarget as Element).parentElement?.dispatchEvent(new KeyboardEvent('keydown', { key: e.key, code: e.code, bubbles: true }))
}
function turn(now: boolean) {
  open.value = now
  if (!now) typed.value = ''
}

const value = computed({
  get: () => (typed.value ? before.value : model.value) || (props.multiple ? [] : undefined),
  set: (v) => {
    typed.value = ''
    model.value = v
  },
})
const chosen = computed(() => new Set(Array.isArray(value.value) ? value.value : [value.value]))
const shown = computed(() => {
  const fit = props.choices.filter((c) => matches(c, typed.value)).slice(0, most.value)
  // What is chosen keeps its name, whether or not it fits what is typed.
  const rest = props.choices.filter((c) => chosen.value.has(c.value) && !fit.includes(c))
  return typed.value ? fit : [...rest, ...fit]
})
</script>

<template>
  <ElSelect
    :id="id"
    v-model="value"
    :multiple="multiple"
    :aria-label="label"
    :placeholder="placeholder ?? t('picker.hint')"
    :filter-method="type"
    :no-match-text="t('picker.none')"
    :clearable="!required"
    :collapse-tags="!!named"
    :max-collapse-tags="named"
    :append-to="popupParent"
    filterable
    default-first-option
    @visible-change="turn"
    @keydown.esc.capture="escape"
  >
    <ElOption v-for="c in shown" :key="c.value" :value="c.value" :label="c.text">
      <span>{{ c.text }}</span>
      <small v-if="c.hint && c.hint !== c.value" class="hint">{{ c.hint }}</small>
    </ElOption>
  </ElSelect>
</template>

<style scoped>
.hint { margin-left: 10px; color: var(--soft); }
</style>
