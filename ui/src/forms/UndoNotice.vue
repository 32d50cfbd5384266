<script setup lang="ts">
// Shows the notice about the last step, over the page so that nothing moves. Ctrl+Z takes the step back.
import { computed, onBeforeUnmount, onMounted, watch } from 'vue'
import { later } from '../shared/later'
import { serverNow } from '../shared/live'
import { useSession } from '../shared/stores/session'
import { dismissNotice, messageInView, notice, undoLast } from './notice'
import { t } from './words'

const TaskMessage = later(() => import('./message/TaskMessage.vue'))
const props = defineProps<{ phone?: boolean }>()
const session = useSession()
const seconds = computed(() => Math.max(0, Math.ceil(((notice.value?.undo?.until ?? 0) - serverNow.value) / 1000)))
const href = computed(() => `${props.phone ? '#' : '/app/'}r/${notice.value?.matter?.id}`)

// A failure stays until it is closed, and a step for as long as it can be undone. A message leaves time to find its chat.
const [shownFor, messageShownFor] = [8000, 120_000]
let timer = 0
watch([notice, () => seconds.value > 0], ([now, undoable]) => {
  clearTimeout(timer)
  if (now && !now.failed && !undoable) timer = window.setTimeout(dismissNotice, now.task ? messageShownFor : shownFor)
}, { immediate: true })
watch(() => session.session?.user.id, dismissNotice)

function onKey(e: KeyboardEvent) {
  if (!e.ctrlKey || e.shiftKey || e.altKey || e.key.toLowerCase() !== 'z' || !seconds.value || session.signInNeeded) return
  const typing = (e.target as Element).closest('dialog, textarea, select, input:not([type=checkbox]):not([type=radio])')
  if (typing) return
  e.preventDefault()
  e.stopPropagation()
  void undoLast()
}
onMounted(() => window.addEventListener('keydown', onKey, true))
onBeforeUnmount(() => {
  window.removeEventListener('keydown', onKey, true)
  clearTimeout(timer)
})
</script>

<template>
  <div role="status" class="noprint">
    <div v-if="notice && !session.signInNeeded" class="undo-notice" :class="{ failed: notice.failed, phone }">
      <span class="said"><span aria-hidden="true">{{ notice.failed ? '▲' : '✓' }}</span> {{ notice.text }}</span>
      <a v-if="notice.matter" :href="href">{{ notice.matter.name }}</a>
      <TaskMessage
        v-if="notice.task && notice.matter && notice.matter.id !== messageInView" :key="notice.matter.id" in-notice
        :record="notice.matter.id" :task="notice.task"
      />
      <button v-if="seconds" type="button" class="btn small" @click="undoLast">
        {{ t('undo.take') }} <kbd v-if="!phone">Ctrl+Z</kbd>
      </button>
      <button type="button" class="btn small link" :aria-label="t('common.close')" @click="dismissNotice">✕</button>
    </div>
  </div>
</template>

<style scoped>
.undo-notice {
  position: fixed; top: 4px; left: 45%; z-index: 1500; display: flex; gap: 10px; align-items: center; max-width: calc(55% - 150px);
  padding: 5px 4px 5px 12px; border: 1px solid var(--green); border-radius: var(--radius); background: var(--green-pale);
  box-shadow: 0 4px 14px rgba(8, 30, 60, .25); font-size: 14px;
}
.failed { border-color: var(--red); background: var(--red-pale); }
.said { overflow-wrap: anywhere; }
a { flex: 0 20 auto; min-width: 3em; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
button { flex: none; }
@media (max-width: 1000px) {
  .undo-notice { right: 8px; left: auto; max-width: calc(100% - 16px); }
}
.undo-notice.phone { top: 56px; } /* below the bar, whose buttons must stay within reach */
.phone .btn { min-width: 44px; min-height: 44px; }
</style>
