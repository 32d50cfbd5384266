<script setup lang="ts">
// The township that owns a file lends it or says why not.
import { ref } from 'vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import { api } from '../../shared/api'
import type { Schemas } from '../../shared/behind'
import { useTask } from '../../shared/resource'
import { t } from './words'

const props = defineProps<{ request: Schemas['FileRequest'] }>()
const emit = defineEmits<{ done: []; close: [] }>()
const reason = ref('')
const { busy, problem, run } = useTask()
const answer = (lend: boolean) => run(async () => {
  await api.post('/archive/requests/{id}/decision', { path: { id: props.request.id }, body: { lend, reason: reason.value } })
  emit('done')
})
</script>

<template>
  <ModalDialog :title="t('decideTitle')" @close="emit('close')">
    <div class="pile">
      <p class="wrap">
        {{ t('asksFor', { who: request.reader, office: request.office }) }}
        <RouterLink v-if="request.case" :to="`/r/${request.case}`">{{ request.title }}</RouterLink>
        <b v-else>{{ request.title }}</b>
      </p>
      <p class="wrap"><b>{{ t('reason') }}{{ t('mark.colon') }}</b>{{ request.purpose }}</p>
      <p class="soft">{{ t('lendingMeans') }}</p>
      <label class="field">{{ t('opinion') }} <textarea v-model="reason" rows="2" maxlength="500" /></label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
    </div>
    <template #footer>
      <button type="button" class="btn" :disabled="busy" @click="answer(false)">{{ t('refuse') }}</button>
      <button type="button" class="btn main" :disabled="busy" @click="answer(true)">{{ t('lend') }}</button>
    </template>
  </ModalDialog>
</template>
