// Ctrl+Enter submits what is open, wherever the focus stands, and Ctrl+S
// keeps it as a draft instead of saving the web page. Both are caught before
// the lists of choices, which would open on them.
import { getCurrentInstance, onBeforeUnmount, onMounted } from 'vue'

export function useSubmitKey(submit: () => unknown, keep?: () => unknown) {
  onKeys((e) => (!e.ctrlKey || e.altKey ? undefined : e.key === 'Enter' ? submit : e.key.toLowerCase() === 's' ? keep : undefined))
}

/** Alt with a letter acts also while one types. */
export function useAltKey(code: string, act: () => unknown) {
  onKeys((e) => (e.altKey && !e.ctrlKey && e.code === code ? act : undefined))
}

/** Alt+R takes what a form proposes. */
export const useAcceptKey = (accept: () => unknown) => useAltKey('KeyR', accept)

/** Alt+C copies the message for a unit. */
export const useCopyKey = (copy: () => unknown) => useAltKey('KeyC', copy)

/** Alt with one of three digits chooses one of three proposals: units from Alt+1 on, and types from Alt+4. */
export function useNumberKeys(choose: (index: number) => unknown, first = 1) {
  onKeys((e) => {
    const index = [0, 1, 2].findIndex((i) => e.code === `Digit${first + i}`)
    return e.altKey && !e.ctrlKey && index >= 0 ? () => choose(index) : undefined
  })
}

function onKeys(actOf: (e: KeyboardEvent) => (() => unknown) | undefined) {
  const instance = getCurrentInstance()
  /** A form that lies under a dialog leaves the keys to the dialog. */
  function covered() {
    const top = [...document.querySelectorAll('dialog[open]')].pop()
    const own = instance?.proxy?.$el as Node | undefined
    return !!top && !!own && !top.contains(own)
  }
  function onKey(e: KeyboardEvent) {
    const act = e.isComposing ? undefined : actOf(e)
    if (!act || covered()) return
    e.preventDefault()
    e.stopPropagation()
    void act()
  }
  onMounted(() => window.addEventListener('keydown', onKey, true))
  onBeforeUnmount(() => window.removeEventListener('keydown', onKey, true))
}
