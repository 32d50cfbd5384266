<script setup lang="ts">
// The director's remarks on a period.
import { ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import type { Schemas } from '../../shared/behind'
import { chosen } from '../../shared/place'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ period: Schemas['BriefPeriod'] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const query = { period: props.period.id }
const heading = `${t('brief.remarks')} · ${props.period.title}`
const remarks = ref({ text: '' })
const basis = useBasis(remarks, (version) => api.get('/brief/remarks', { query, version }))
// What was typed outlasts the dialog until it is saved.
const unsaved = chosen<string | null>(`brief/remarks/${query.period}`, null)
const { data, problem, load } = useResource(async () => {
  const stored = await basis.load()
  remarks.value = { text: unsaved.value ?? stored.text }
  return stored
})
const { busy, problem: refused, run } = useTask()
const save = () => run(async () => {
  await basis.save((version) => api.put('/brief/remarks', { query, body: remarks.value, version }))
  unsaved.value = null
  emit('done')
})
</script>

<template>
  <ModalDialog :title="heading" wide @close="emit('close')">
    <LoadState v-if="!data" :problem="problem" @retry="load" />
    <form v-else id="remarks" class="pile" data-kind="brief" @submit.prevent="save">
      <label class="field">
        {{ t('brief.remarksHint') }}
        <textarea v-model="remarks.text" rows="7" maxlength="2000" autofocus @input="unsaved = remarks.text" />
      </label>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    </form>
    <template #footer>
      <button type="submit" form="remarks" class="btn main" :disabled="busy || !data">{{ t('brief.save') }}</button>
    </template>
  </ModalDialog>
</template>
