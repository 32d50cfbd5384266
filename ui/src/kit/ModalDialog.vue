<script setup lang="ts">
// The dialog of console and phone. It is open while it is mounted, and only its body scrolls, so the footer stays in view.
// The slot `notes` hangs below the footer, so that a note that arrives while somebody types moves nothing.
// A native modal dialog covers everything else, so it steps back while somebody has to sign in.
import { onBeforeUnmount, provide, ref, watchPostEffect } from 'vue'
import { t } from '../shared/i18n'
import { useSession } from '../shared/stores/session'
import { enclosingDialog } from './popups'

defineProps<{ title: string; wide?: boolean; widest?: boolean }>()
const emit = defineEmits<{ close: [] }>()
const session = useSession()
const dialog = ref<HTMLDialogElement>()
watchPostEffect(() => {
  if (session.signInNeeded) dialog.value?.close()
  else if (!dialog.value?.open) dialog.value?.showModal()
})

provide(enclosingDialog, dialog)
onBeforeUnmount(() => dialog.value?.close()) // This returns the focus to where it was.
</script>

<template>
  <dialog
    ref="dialog" role="dialog" :aria-label="title"
    @cancel.self.prevent="emit('close')" @close="session.signInNeeded || dialog?.open || !dialog || emit('close')"
  >
    <div class="panel card" :class="{ wide, widest, noted: $slots.notes }">
      <h2 class="wrap">{{ title }}</h2>
      <div class="body"><slot /></div>
      <footer v-if="$slots.footer" class="row"><slot name="footer" /></footer>
      <button type="button" class="btn link dismiss" @click="emit('close')">{{ t('common.close') }}</button>
    </div>
    <div v-if="$slots.notes" class="notes" :class="{ wide }"><slot name="notes" /></div>
  </dialog>
</template>

<style scoped>
dialog {
  position: fixed; top: 0; left: 0; width: 100%; max-width: none; height: 100%; max-height: none; margin: 0; padding: 4vh 8px;
  border: 0; background: rgba(8, 30, 60, .55); color: inherit; text-align: left; white-space: normal;
}
dialog[open] { display: flex; flex-direction: column; align-items: center; }
dialog::backdrop { background: none; }
.panel, .notes { width: 520px; max-width: 100%; }
.panel { position: relative; display: flex; flex-direction: column; min-height: 0; }
.notes { flex: none; max-height: 35%; overflow: auto; }
.notes > :deep(*) { margin-top: 6px; }
@media (min-height: 600px) {
  dialog { padding-top: 88px; padding-bottom: 12px; } /* The alarm bar stays in view. */
  .noted { flex: none; max-height: calc(100% - 72px); }
  .notes { flex: 0 1 auto; max-height: none; }
}
.wide { width: 880px; }
.widest { width: 1500px; }
h2 { margin-bottom: 8px; padding-right: 72px; font-size: 18px; }
.body { margin: 0 -16px; padding: 4px 16px; overflow: auto; }
footer { justify-content: flex-end; padding-top: 12px; }
.dismiss { position: absolute; top: 12px; right: 4px; }
</style>
