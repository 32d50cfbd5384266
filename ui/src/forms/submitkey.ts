// Ctrl+Enter submits what is open, wherever the focus stands, and Ctrl+S
// keeps it as a draft instead of saving the web page. Both are caught before
// the lists of choices, which would open on them.
import { onBeforeUnmount, onMounted } from 'vue'

export function useSubmitKey(submit: () => unknown, keep?: () => unknown) {
  onKeys((e) => (!e.ctrlKey || e.altKey ? undefined : e.key === 'Enter' ? submit : e.key.toLowerCase() === 's' ? keep : undefined))
}

/** useAcceptKey: Alt+R takes what a form proposes, also while one types. */
export function useAcceptKey(accept: () => unknown) {
  onKeys((e) => (e.altKey && !e.ctrlKey && e.code === 'KeyR' ? accept : undefined))
}

function onKeys(actOf: (e: KeyboardEvent) => (() => unknown) | undefined) {
  function onKey(e: KeyboardEvent) {
    const act = e.isComposing ? undefined : actOf(e)
    if (!act) return
    e.preventDefault()
    e.stopPropagation()
    void act()
  }
  onMounted(() => window.addEventListener('keydown', onKey, true))
  onBeforeUnmount(() => window.removeEventListener('keydown', onKey, true))
}
