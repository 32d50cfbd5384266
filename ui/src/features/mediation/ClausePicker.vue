<script setup lang="ts">
// The model clauses that fit a case. The office changes them and adds its own in the same place.
import { onMounted, ref } from 'vue'
import FieldInput from '../../forms/FieldInput.vue'
import { api, newKey, type Answer } from '../../shared/api'
import { useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import type { RecordView } from '../../shared/types'
import { t } from './words'

type Clause = Answer<'/mediations/{id}/clauses', 'get'>['items'][number]
const props = defineProps<{ record: RecordView }>()
const emit = defineEmits<{ pick: [text: string] }>()
const clauses = ref<Clause[]>([])
const { problem, run } = useTask()
const load = async () => { clauses.value = (await api.get('/mediations/{id}/clauses', { path: { id: props.record.id } })).items }
onMounted(() => run(load))

const kind = useReference().kind('clause') // A county box of an earlier release has not adopted it.
const editing = ref(false)
const edited = ref<{ id?: string; key: string; values: Record<string, unknown> }>()
function edit({ id, title, type, text }: Partial<Clause>) {
  edited.value = { id, key: newKey(), values: { 'clause/title': title, 'clause/type': type, 'clause/content': text } }
}
const change = (write: (draft: NonNullable<typeof edited.value>) => Promise<unknown>) => run(async () => {
  await write(edited.value!)
  edited.value = undefined
  editing.value = false
  await load()
})
const save = () => change(({ id, key, values }) => {
  const fields = Object.fromEntries(kind!.fields.map((f) => [f.key, values[`clause/${f.key}`] ?? '']))
  if (id) return api.post('/records/{id}/steps/{step}', { path: { id, step: 'amend' }, body: { fields }, key })
  return api.post('/records', { body: { kind: 'clause', fields }, key })
})
const remove = () => change(({ id }) => api.post('/records/{id}/steps/{step}', { path: { id: id!, step: 'close' }, body: {} }))
function toggle() {
  editing.value = !editing.value
  edited.value = undefined
}
</script>

<template>
  <div class="clauses" role="group" :aria-label="t('clauses')">
    <p class="row small">
      <b>{{ t('clauses') }}</b>
      <span class="soft grow">{{ editing ? t('chooseToEdit') : t('starters') }}</span>
      <button v-if="kind" type="button" class="btn link small" @click="toggle">{{ editing ? t('stopEditing') : t('editClauses') }}</button>
    </p>
    <p class="row chips">
      <button
        v-for="(c, i) in clauses" :key="i" type="button" class="btn small" :title="c.text" @click="editing ? edit(c) : emit('pick', c.text)"
      >
        {{ c.id ? t('own', { title: c.title }) : c.title }}
      </button>
      <button v-if="editing" type="button" class="btn small" @click="edit({ type: record.type })">＋ {{ t('newClause') }}</button>
    </p>
    <div v-if="edited" class="fields">
      <FieldInput
        v-for="f in kind!.fields" :key="f.key" :field="f" :path="`clause/${f.key}`" :values="edited.values" :errors="{}"
        :required="f.required" @change="(path, v) => { edited!.values[path] = v }"
      />
      <p class="row whole">
        <span class="soft small grow">{{ t('blanks') }}</span>
        <button v-if="edited.id" type="button" class="btn small danger" @click="remove">{{ t('removeClause') }}</button>
        <button type="button" class="btn small" @click="save">{{ t('saveClause') }}</button>
      </p>
    </div>
    <p v-if="problem" class="error" role="alert">{{ problem }}</p>
  </div>
</template>

<style scoped>
.clauses { margin-bottom: 6px; }
.chips { gap: 6px; min-height: 30px; margin-bottom: 4px; }
</style>
