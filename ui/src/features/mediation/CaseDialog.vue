<script setup lang="ts">
// The frame of the mediation forms. Its buttons stay in view while the form scrolls.
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import StepAnswer from '../../forms/StepAnswer.vue'
import StepNotes from '../../forms/StepNotes.vue'
import { slots } from '../../forms/stepslots'
import { useAcceptKey, useSubmitKey } from '../../forms/submitkey'
import FeatureSlot from '../../kit/FeatureSlot.vue'
import ModalDialog from '../../kit/ModalDialog.vue'
import type { RecordView } from '../../shared/types'
import type { CaseForm } from './form'
import { t } from './words'

/** `record` follows the box. `lesser` names a second button that does only part of the work, and `outcome` says what the form files. */
const props = defineProps<{
  form: CaseForm; record: RecordView; title: string; submit: string; lesser?: string; outcome?: string; closes?: boolean
}>()
const emit = defineEmits<{ done: [RecordView]; close: []; chosen: [whole: boolean] }>()
const { step, action, declared, answer } = props.form
const body = ref<HTMLElement>()
let saveFirst: (() => Promise<boolean>) | undefined
const before = (save: typeof saveFirst) => { saveFirst = save }
const context = computed(() => ({ record: props.record, action, asks: step.asks.value, take: step.take, before }))
watch(() => props.record, step.moved)
onMounted(() => nextTick(() => body.value?.querySelector<HTMLElement>('.first input, .first textarea, .first select')?.focus()))
watch(step.errors, async () => { // What is wrong is never folded away.
  await nextTick()
  body.value?.querySelectorAll('.is-error').forEach((field) => field.closest('details')?.setAttribute('open', ''))
})

async function send(whole = true) {
  if (saveFirst && !await saveFirst()) return
  emit('chosen', whole)
  const after = await step.send()
  if (after) emit('done', after)
}
useSubmitKey(send)
useAcceptKey(step.protect)
</script>

<template>
  <ModalDialog class="step" wide :title="title" @close="emit('close')">
    <form @submit.prevent>
      <div ref="body" class="case-form pile">
        <p class="soft">{{ [record.number, record.title].filter(Boolean).join(' ') }}</p>
        <slot />
        <StepAnswer v-if="declared" v-model="answer" :declared="declared" :error="step.errors.value.answer" />
        <FeatureSlot v-if="closes" at="closing" :slots="slots" :context="context" />
      </div>
    </form>
    <template #footer>
      <span class="grow soft small">{{ outcome }}</span>
      <button type="button" class="btn" @click="emit('close')">{{ t('cancel') }}</button>
      <button v-if="lesser" type="button" class="btn" @click="send(false)">{{ lesser }}</button>
      <button type="button" class="btn main send" :aria-busy="step.busy.value" @click="send()">{{ submit }} <kbd>Ctrl+Enter</kbd></button>
    </template>
    <template #notes>
      <StepNotes :step="step" :action="action"><FeatureSlot at="notes" :slots="slots" :context="context" /></StepNotes>
    </template>
  </ModalDialog>
</template>

<style scoped>
.case-form { gap: 4px; }
.case-form :deep(.fields) { display: grid; grid-template-columns: repeat(auto-fill, minmax(190px, 1fr)); gap: 0 14px; align-items: start; }
/* Each field keeps room for its error. */
.case-form :deep(.form-field) { margin-bottom: 18px; }
.case-form :deep(.field-error) { position: absolute; z-index: 1; padding-top: 2px; background: var(--card); }
.case-form :deep(.double) { grid-column: span 2; }
.case-form :deep(.whole) { grid-column: 1 / -1; }
.case-form :deep(h3) { padding-top: 6px; border-top: 1px solid var(--line); font-size: 15px; }
.case-form :deep(summary) { padding-bottom: 6px; color: var(--brand); cursor: pointer; }
.grow { flex: 1 1 200px; }
@media (max-width: 520px) {
  .case-form :deep(.double) { grid-column: auto; }
}
</style>
