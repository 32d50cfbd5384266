<script setup lang="ts">
// The browser's own dialog, for pages that phones have too. It stands over all else, so
// it steps back while somebody has to sign in.
import { ref, watchPostEffect } from 'vue'
import { t } from './i18n'
import { useSession } from './stores/session'

defineProps<{ title: string; wide?: boolean }>()
const emit = defineEmits<{ close: [] }>()
const session = useSession()
const dialog = ref<HTMLDialogElement>()
watchPostEffect(() => {
  if (session.signInNeeded) dialog.value?.close()
  else if (!dialog.value?.open) dialog.value?.showModal()
})
</script>

<template>
  <dialog ref="dialog" class="card" :class="{ wide }" :aria-label="title" @close="session.signInNeeded || emit('close')">
    <div class="row top">
      <h2 class="grow wrap">{{ title }}</h2>
      <button type="button" class="btn link" @click="dialog?.close()">{{ t('common.close') }}</button>
    </div>
    <slot />
  </dialog>
</template>

<style scoped>
dialog {
  position: fixed; top: 5vh; bottom: auto; width: 480px; max-width: calc(100vw - 16px); max-height: 90vh; margin: 0 auto;
  overflow: auto; color: inherit;
}
dialog::backdrop { background: rgba(8, 30, 60, .55); }
.wide { width: 880px; }
.top { margin-bottom: 8px; }
</style>
