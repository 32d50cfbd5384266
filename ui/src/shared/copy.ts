/**
 * Copies the text of a field or of any other element, and reports whether that worked. If not, the text stays selected.
 * Unlike the clipboard API, this works on plain HTTP too. Call it directly from a click or a key.
 */
export function copyTextOf(element: Element): boolean {
  const focused = document.activeElement as HTMLElement | null
  if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) {
    element.focus({ preventScroll: true })
    element.select()
  } else {
    getSelection()?.selectAllChildren(element)
  }
  const copied = document.execCommand('copy')
  if (copied) focused?.focus({ preventScroll: true })
  return copied
}
