// Keys of the whole console. They are off while an input method composes
// and, but for Alt+N and Ctrl+K, while somebody types in a field. Single
// letters can be changed and turned off (WCAG 2.1.4): by each person, since
// shifts share their PC.
import { computed, ref } from 'vue'

const usual = { search: '/', help: '?', next: 'j', previous: 'k', select: 'x' }
export type Letter = keyof typeof usual
export type Shortcut = Letter | 'new' | 'palette'

interface Choice {
  off?: boolean
  letters?: Partial<Record<Letter, string>>
}
const choice = ref<Choice>({})
let place = 'keys:'
function choose(next: Choice) {
  choice.value = next
  localStorage.setItem(place, JSON.stringify(next))
}
export function keysOf(person: string) {
  place = `keys:${person}`
  choice.value = JSON.parse(localStorage.getItem(place) ?? '{}')
}

export const lettersOn = computed(() => !choice.value.off)
export const letters = computed(() => ({ ...usual, ...choice.value.letters }))
export const setLetters = (on: boolean) => choose({ ...choice.value, off: !on })

const quickFind = '\'' // of Firefox
/** setLetter says why a shortcut cannot have the key, if so. */
export function setLetter(shortcut: Letter, e: KeyboardEvent): 'owned' | 'taken' | null {
  const key = e.key.toLowerCase()
  if ([...key].length !== 1 || key === ' ' || key === quickFind || e.ctrlKey || e.altKey || e.metaKey) return 'owned'
  const holder = holderOf(key)
  if (holder && holder !== shortcut) return 'taken'
  choose({ ...choice.value, letters: { ...choice.value.letters, [shortcut]: key } })
  return null
}
const holderOf = (key: string) => (Object.keys(usual) as Letter[]).find((s) => letters.value[s] === key) ?? null

const typedInto = (e: HTMLElement) => e.isContentEditable || e.matches('textarea, select, input:not([type=checkbox]):not([type=radio])')

export function shortcutOf(e: KeyboardEvent): Shortcut | null {
  if (e.isComposing || e.keyCode === 229) return null
  const key = e.key.toLowerCase()
  if (e.altKey && !e.ctrlKey && key === 'n') return 'new'
  if (e.ctrlKey && !e.altKey && key === 'k') return 'palette'
  if (typedInto(e.target as HTMLElement)) return null
  if (e.altKey || e.ctrlKey || e.metaKey || !lettersOn.value) return null
  return holderOf(key)
}
