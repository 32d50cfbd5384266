<script setup lang="ts">
// Saves the list as it is set up under a name. A name that the person already uses replaces that view.
import { ref } from 'vue'
import ModalDialog from '../kit/ModalDialog.vue'
import { api } from '../shared/api'
import type { Schemas } from '../shared/behind'
import { useTask } from '../shared/resource'
import { allViews, loadSavedViews } from './views'
import { t } from './words'

const props = defineProps<{ query: Schemas['ListQuery']; columns: string[]; proposed: string }>()
const emit = defineEmits<{ saved: [id: string]; close: [] }>()
const name = ref(props.proposed.slice(0, 30))
const newId = `s${Date.now().toString(36)}`
const { busy, problem, run } = useTask()
const save = () => run(async () => {
  const id = allViews().find((view) => view.saved && view.title() === name.value.trim())?.id ?? newId
  const { filter, sort, descending } = props.query
  const body = { name: name.value, query: { filter, sort, descending }, columns: props.columns }
  await api.put('/lists/views/{id}', { path: { id }, body })
  await loadSavedViews()
  emit('saved', id)
})
</script>

<template>
  <ModalDialog :title="t('save')" @close="emit('close')">
    <form class="pile" @submit.prevent="save">
      <div class="field">
        <label for="view-name">{{ t('save.name') }}</label>
        <input id="view-name" v-model="name" maxlength="30" required autocomplete="off">
      </div>
      <p class="soft small">{{ t('save.hint') }}</p>
      <p v-if="problem" class="error" role="alert">{{ problem }}</p>
      <p class="right"><button type="submit" class="btn main" :disabled="busy">{{ t('save.do') }}</button></p>
    </form>
  </ModalDialog>
</template>
