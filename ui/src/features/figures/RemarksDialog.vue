<script setup lang="ts">
// The director's remarks on a period.
import { ref } from 'vue'
import LoadState from '../../kit/LoadState.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import { useBasis } from '../../shared/basis'
import type { Schemas } from '../../shared/behind'
import { useResource, useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ period: Schemas['BriefPeriod'] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const query = { period: props.period.id }
const heading = `${t('brief.remarks')} · ${props.period.title}`
const remarks = ref({ text: '' })
const basis = useBasis(remarks, (version) => api.get('/brief/remarks', { query, version }))
const { data, problem, load } = useResource(basis.load)
const { busy, problem: refused, run } = useTask()
const save = () => run(async () => {
  await basis.save((version) => api.put('/brief/remarks', { query, body: remarks.value, version }))
  emit('done')
})
</script>

<template>
  <ModalDialog :title="heading" wide @close="emit('close')">
    <LoadState v-if="!data" :problem="problem" @retry="load" />
    <form v-else id="remarks" class="pile" data-kind="brief" @submit.prevent="save">
      <label class="field">
        {{ t('brief.remarksHint') }}
        <textarea v-model="remarks.text" rows="7" maxlength="2000" autofocus />
      </label>
      <p v-if="refused" class="error" role="alert">{{ refused }}</p>
    </form>
    <template #footer>
      <button type="submit" form="remarks" class="btn main" :disabled="busy || !data">{{ t('brief.save') }}</button>
    </template>
  </ModalDialog>
</template>
