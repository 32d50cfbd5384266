<script setup lang="ts">
// A pledge, points by hand, an objection or its decision.
import { onMounted, ref } from 'vue'
import { api } from '../../shared/api'
import { DraftKeeper, drafts } from '../../shared/drafts'
import ModalDialog from '../../kit/ModalDialog.vue'
import { useTask } from '../../shared/resource'
import ScaledInput from '../../shared/ScaledInput.vue'
import type { Schemas } from '../../shared/behind'
import { t } from './words'

const props = defineProps<{ id: string; title: string; said: Schemas['AssessmentInput'] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const body = ref({ ...props.said })
const keeper = new DraftKeeper(`${props.said.what}-${props.said.unit}-${props.said.rule}`, 'assessment')
onMounted(async () => {
  const kept = (await drafts('assessment')).find((d) => d.id === keeper.id)
  body.value.words ||= (kept?.data as { words: string } | undefined)?.words ?? ''
})
const { busy, problem, run } = useTask()
const send = () => run(async () => {
  await api.post('/assessments/{id}/entries', { path: { id: props.id }, body: body.value })
  emit('done')
  emit('close')
  await keeper.forget()
})
</script>

<template>
  <ModalDialog :title="title" @close="emit('close')">
    <form class="pile" @submit.prevent="send">
      <ScaledInput v-if="said.what === 'pledge'" v-model="body.amount" :label="t('target')" :scale="10" />
      <ScaledInput v-if="said.what === 'points'" v-model="body.amount" :label="t('plusMinus')" :scale="100" signed />
      <ScaledInput v-if="said.what === 'upheld'" v-model="body.amount" :label="t('back')" :scale="100" />
      <label class="field">
        {{ said.what === 'pledge' ? t('promise') : t('reason') }}
        <textarea
          v-model="body.words" :required="said.what !== 'pledge'" rows="4" maxlength="500" autofocus
          @input="keeper.save({ words: body.words })"
        />
      </label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <button type="submit" class="btn main" :disabled="busy">{{ t('send') }}</button>
    </form>
  </ModalDialog>
</template>
