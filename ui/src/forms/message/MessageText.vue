<script setup lang="ts">
// A message for a chat, with the button that copies it. The slots stand before the button and below the text.
import { useTemplateRef } from 'vue'
import { useCopying } from './copying'
import { t } from './words'

/** `note` tells the box that the message was copied. `keys` names a shortcut that the owner handles. */
const props = defineProps<{ message: string; unit: string; note: () => Promise<unknown>; keys?: string }>()
const { outcome, copy, copiedByHand } = useCopying(useTemplateRef('field'), () => props.message, () => props.note())
defineExpose({ copy })
</script>

<template>
  <div class="chat-message noprint" :class="{ failed: outcome?.failed }">
    <div class="top">
      <slot />
      <button type="button" class="btn small" :aria-keyshortcuts="keys" @click="copy">
        {{ t('copyMessage') }} <kbd v-if="keys" aria-hidden="true">{{ keys }}</kbd>
      </button>
    </div>
    <div class="text">
      <p class="small" :class="outcome?.failed ? 'amber' : 'green'" role="status">{{ outcome?.text }}</p>
      <textarea ref="field" readonly lang="zh-CN" rows="7" :value="message" :aria-label="t('messageFor', { unit })" @copy="copiedByHand" />
      <slot name="below" :quiet="!outcome" />
    </div>
  </div>
</template>

<style scoped>
.top { display: flex; gap: 8px; align-items: center; justify-content: space-between; }
.btn { flex: none; border-color: var(--brand); color: var(--brand); }
textarea {
  display: block; width: 100%; max-height: 15em; margin: 4px 0; padding: 6px 10px; border: 1px solid var(--line);
  border-radius: var(--radius); background: var(--card); color: inherit; font-size: 13px; line-height: 1.5; resize: none;
  field-sizing: content;
}
@media (hover: none) {
  .btn { min-height: 44px; }
  kbd { display: none; }
}
</style>
