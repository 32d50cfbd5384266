<script setup lang="ts">
// A settled case told so that nobody is named, with what others can learn from it.
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import FieldInput from '../../forms/FieldInput.vue'
import FormField from '../../kit/FormField.vue'
import LoadState from '../../kit/LoadState.vue'
import PageHead from '../../kit/PageHead.vue'
import { useSubmitKey } from '../../forms/submitkey'
import { api, fieldErrors, newKey } from '../../shared/api'
import { say } from '../../shared/i18n'
import { showMistake } from '../../shared/mistakes'
import { useResource, useTask } from '../../shared/resource'
import { useReference } from '../../shared/stores/reference'
import PartText from './PartText.vue'
import { t } from './words'

const route = useRoute()
const router = useRouter()
const reference = useReference()
const id = route.params.id as string
/** advice was given on the case: it becomes guidance for all. */
const advice = route.query.advice as string | undefined
const kind = advice ? 'notice' : 'typical_case'
const { data, problem, load } = useResource(() => api.get('/records/{id}/example', { path: { id }, query: { advice } }))
const names = reference.kind(kind)?.fields.some((f) => f.key === 'made_from') // so that the box looks for names again
const values = ref<Record<string, unknown>>({ ...(names && { made_from: id }), ...(advice && { class: 'guidance' }) })
watch(data, (now) => { if (now && !advice) values.value = { ...values.value, type: now.type } })
const fields = computed(() => (reference.kind(kind)?.fields ?? []).filter((f) => (advice ? f.required : f.key !== 'made_from')))
const partOf = (key: string) => data.value?.parts.find((p) => p.field === key)
const errors = ref<Record<string, string>>({})
const { busy, problem: refused, run } = useTask()
const key = newKey()

const save = () => run(async () => {
  errors.value = {}
  try {
    const made = await api.post('/records', { body: { kind, fields: values.value }, key })
    await router.replace(`/r/${made.id}`)
  } catch (e) {
    errors.value = fieldErrors(e)
    void showMistake()
    throw e
  }
})
useSubmitKey(save)
</script>

<template>
  <PageHead :title="advice && t('guide')" />
  <section v-if="!data" class="card"><LoadState :problem="problem" :rows="8" @retry="load" /></section>
  <section v-else class="card" data-form>
    <p class="legend soft">
      <span><i class="sure" /> {{ t('sure') }}</span>
      <span><i class="maybe" /> {{ t('maybe') }}</span>
    </p>
    <form class="parts" @submit.prevent>
      <template v-for="f in fields" :key="f.key">
        <FormField v-if="partOf(f.key)?.pieces.length" :label="say(f.title)" :required="f.required" :error="errors[f.key]">
          <PartText
            :pieces="partOf(f.key)!.pieces"
            :rows="f.lines ?? 1"
            :label="say(f.title)"
            :model-value="String(values[f.key] ?? '')"
            @update:model-value="(v) => (values = { ...values, [f.key]: v })"
          />
        </FormField>
        <FieldInput
          v-else
          :field="f"
          :path="f.key"
          :values="values"
          :errors="errors"
          :required="f.required"
          @change="(p, v) => (values = { ...values, [p]: v })"
        />
      </template>
    </form>
    <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    <p class="note">{{ t('remain') }}</p>
    <p class="soft">{{ t(advice ? 'nextGuide' : 'next') }}</p>
    <div class="row buttons">
      <button type="button" class="btn main" :disabled="busy" :aria-busy="busy" @click="save">{{ t('save') }}</button>
      <button type="button" class="btn" @click="router.back()">{{ t('cancel') }}</button>
    </div>
  </section>
</template>

<style scoped>
.legend { display: flex; flex-wrap: wrap; gap: 6px 20px; margin-bottom: 14px; }
.parts { display: grid; gap: 16px; margin-bottom: 14px; }
.legend i { display: inline-block; width: 14px; height: 14px; border-radius: 3px; vertical-align: -2px; }
.buttons { margin-top: 12px; }
.sure { background: var(--line); }
.maybe { border-bottom: 2px solid var(--amber); background: var(--amber-pale); }
</style>
