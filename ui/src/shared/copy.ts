/**
 * Copies the text of a field or of any other element, and reports whether that worked. If not, the text stays selected.
 * Unlike the clipboard API, this works on plain HTTP too. Call it directly from a click or a key.
 */
export function copyTextOf(element: Element): boolean {
  const focused = document.activeElement as HTMLElement | null
  const isField = element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement
  // A field that is hidden from sight has no text of its own to copy.
  const fill = (event: ClipboardEvent) => {
    if (!isField || !event.clipboardData) return
    event.clipboardData.setData('text/plain', element.value)
    event.preventDefault()
  }
  if (isField) {
    element.focus({ preventScroll: true })
    element.select()
  } else {
    getSelection()?.selectAllChildren(element)
  }
  document.addEventListener('copy', fill)
  const copied = document.execCommand('copy')
  document.removeEventListener('copy', fill)
  if (copied) focused?.focus({ preventScroll: true })
  return copied
}
