<script setup lang="ts">
// A button that asks before it acts. Its dialog stands in the body, so that no form or table around the button hears its keys.
import { ref } from 'vue'
import { t } from '../shared/i18n'
import ModalDialog from './ModalDialog.vue'

/** `answer` is the text of the button that confirms. */
defineProps<{ text: string; question: string; answer?: string }>()
const emit = defineEmits<{ confirm: [] }>()
const asking = ref(false)
function confirm() {
  asking.value = false
  emit('confirm')
}
</script>

<template>
  <button type="button" class="btn" aria-haspopup="dialog" @click="asking = true">
    {{ text }}
    <Teleport v-if="asking" to="body">
      <ModalDialog :title="text" @close="asking = false">
        <p>{{ question }}</p>
        <template #footer>
          <button type="button" class="btn" @click="asking = false">{{ t('common.cancel') }}</button>
          <button type="button" class="btn main" @click="confirm">{{ answer ?? t('common.confirm') }}</button>
        </template>
      </ModalDialog>
    </Teleport>
  </button>
</template>
