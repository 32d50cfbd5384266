<script setup lang="ts">
// A new entry of a list, as its kind defines it: a shift, a plan, an expert.
import { computed, nextTick, onMounted, ref } from 'vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { api, fieldErrors, newKey } from '../shared/api'
import { useKept } from '../shared/drafts'
import { t } from '../shared/i18n'
import { showMistake } from '../shared/mistakes'
import { useTask } from '../shared/resource'
import { defaults, useReference } from '../shared/stores/reference'
import { useSubmitKey } from './submitkey'
import FieldInput from './FieldInput.vue'

/** With `only` the form has just these fields, in this order. */
const props = defineProps<{ kind: string; title: string; begin?: Record<string, unknown>; only?: string[] }>()
const emit = defineEmits<{ done: [values: Record<string, unknown>]; close: [] }>()
const reference = useReference()
const kind = computed(() => reference.kind(props.kind))
// What a later step or the box fills in.
const later = ['successor', 'equipment_ok', 'open_items', 'open_alarms', 'summary', 'check_result', 'shift', 'made_from', 'advice']
const laterOfKind: Record<string, string[]> = {
  covenant: ['passed_on', 'adults', 'households', 'households_present', 'present', 'agreed', 'filed_on', 'opinions_until',
    'meeting', 'members'],
  site: ['receipt'],
  work_plan: ['starts_at', 'place', 'material', 'attendees'],
}
/** named: a new type of plan has a name in place of a choice. */
const named = props.kind === 'plan' && !props.begin?.plan
const name = { type: 'label' as const, table: undefined, max: 30, title: { zh: t('plan.name'), en: t('plan.name') } }
const fields = computed(() => {
  const all = kind.value?.fields ?? []
  if (props.only) return props.only.flatMap((key) => all.filter((f) => f.key === key))
  return all.filter((f) => ![...later, ...(laterOfKind[props.kind] ?? [])].includes(f.key))
    .map((f) => (named && f.key === 'plan' ? { ...f, ...name } : f))
})
const values = ref<Record<string, unknown>>({ ...defaults(kind.value?.fields ?? []), ...props.begin })
const sent = props.begin ? () => undefined : useKept(`entry-${props.kind}`, values)
const errors = ref<Record<string, string>>({})
const { busy, problem, run } = useTask()
const body = ref<HTMLElement>()
const key = newKey()
onMounted(() => nextTick(() => body.value?.querySelector<HTMLElement>('input')?.focus()))

const save = () => run(async () => {
  try {
    await api.post('/records', { body: { kind: props.kind, fields: values.value }, key })
  } catch (e) {
    errors.value = fieldErrors(e)
    void showMistake()
    throw e
  }
  sent()
  emit('done', values.value)
})
useSubmitKey(save)
</script>

<template>
  <ModalDialog wide :title="title" @close="emit('close')">
    <div ref="body" :data-kind="kind">
      <form class="fields" @submit.prevent>
        <FieldInput
          v-for="f in fields"
          :key="f.key"
          :field="f"
          :path="f.key"
          :values="values"
          :errors="errors"
          :required="f.required"
          @change="(p, v) => (values = { ...values, [p]: v })"
        />
      </form>
    </div>
    <template #footer>
      <button type="button" class="btn" @click="emit('close')">{{ t('common.cancel') }}</button>
      <button type="button" class="btn main" :aria-busy="busy" @click="save">{{ t('form.save') }} <kbd>Ctrl+Enter</kbd></button>
    </template>
    <template #notes><p v-if="problem" class="error" role="alert">{{ problem }}</p></template>
  </ModalDialog>
</template>

<style scoped>
.fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(240px, 1fr)); gap: 12px 16px; }
</style>
