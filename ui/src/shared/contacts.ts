// The telephone directory of the township: its units, villages and colleagues. Console and phone search it in the same way.
import { computed, ref, shallowRef } from 'vue'
import { api, sentence, type Answer } from './api'

export type Contact = Answer<'/phonebook', 'get'>['items'][number]

const bare = (text = '') => text.toLowerCase().replace(/[\s-]+/g, '')

/** Finds the lines in which every typed word is part of the name, the unit, their initials or the number, or begins the pinyin. */
export function findContacts(lines: Contact[], typed: string): Contact[] {
  const words = typed.split(/\s+/).map(bare).filter(Boolean)
  const fits = (line: Contact, word: string) =>
    [line.name, line.office, line.post, line.initials, line.phone].some((text) => bare(text).includes(word)) ||
    bare(line.pinyin).startsWith(word)
  return lines.filter((line) => words.every((word) => fits(line, word)))
}

const book = shallowRef<Contact[]>()
const problem = ref('')
let loading: Promise<void> | undefined

async function fetchBook() {
  try {
    book.value = (await api.get('/phonebook')).items
    problem.value = ''
  } catch (e) {
    problem.value = sentence(e)
  }
}
const load = () => (loading ??= fetchBook().finally(() => { loading = undefined }))

/** Gives the directory as it was last loaded. Call `load` when it is about to be shown; a failure keeps the known lines. */
export const useContacts = () => ({ lines: computed(() => book.value ?? []), loaded: computed(() => !!book.value), problem, load })
