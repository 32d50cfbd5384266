/** Copies the text of an element and reports whether that worked. Unlike the clipboard API, this works on plain HTTP too. */
export function copyTextOf(element: Element): boolean {
  getSelection()?.selectAllChildren(element)
  return document.execCommand('copy')
}
