<script setup lang="ts">
// Asks for a list with full values. The decision and the download are in the inbox.
import { ref } from 'vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { api } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { useTask } from '../shared/resource'
import { t } from './words'

const props = defineProps<{ list: Schemas['ListExportInput'] }>()
const emit = defineEmits<{ close: [] }>()
const reason = ref('')
const accusations = ref(false)
const asked = ref<Schemas['FullExport']>()
const { busy, problem, run } = useTask()
const ask = () => run(async () => {
  asked.value = await api.post('/lists/full-exports', { body: { list: props.list, reason: reason.value, accusations: accusations.value } })
})
</script>

<template>
  <ModalDialog :title="t('full')" @close="emit('close')">
    <div v-if="asked" class="pile" role="status">
      <p>{{ t('full.asked', { content: asked.content }) }}</p>
      <p v-if="asked.left_out">{{ t('full.leftOut', { n: asked.left_out }) }}</p>
    </div>
    <form v-else class="pile" @submit.prevent="ask">
      <p>{{ t('full.about') }}</p>
      <label class="field">{{ t('full.reason') }} <input v-model="reason" maxlength="200" required autocomplete="off"></label>
      <p class="soft small">{{ t('full.reasonHint') }}</p>
      <label><input v-model="accusations" type="checkbox"> {{ t('full.accusations') }}</label>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <p class="right"><button type="submit" class="btn main" :disabled="busy">{{ t('full.ask') }}</button></p>
    </form>
  </ModalDialog>
</template>
