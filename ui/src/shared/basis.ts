// The stored values on which a form of an account or a setting is based. The box refuses a save once they are out of date.
// The form then takes over what the other person changed, keeps what was typed, and asks to be saved again.
import { ref, shallowRef, type Ref } from 'vue'
import { ApiError } from './api'
import { t } from './i18n'

type Fields = Record<string, unknown>
const copy = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)))
const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value)
const isWords = (value: unknown): value is string[] => Array.isArray(value) && value.every((item) => typeof item === 'string')
const isEmpty = (value: unknown) => value === undefined || value === '' || value === false || (Array.isArray(value) && !value.length)

/** same ignores the order of fields, and whether an empty one is left out. */
export function same(a: unknown, b: unknown): boolean {
  if (isFields(a) && isFields(b)) return Object.keys({ ...a, ...b }).every((key) => same(a[key], b[key]))
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => same(item, b[i]))
  return a === b || (isEmpty(a) && isEmpty(b))
}

/** merge joins two changes of the same values. Where both changed one value differently, mine stays and clash is called. */
function merge(base: unknown, mine: unknown, theirs: unknown, clash: () => void): unknown {
  if (same(mine, base)) return theirs
  if (same(theirs, base) || same(mine, theirs)) return mine
  if (isFields(base) && isFields(mine) && isFields(theirs)) {
    return Object.fromEntries(Object.keys({ ...mine, ...theirs }).map((key) => [key, merge(base[key], mine[key], theirs[key], clash)]))
  }
  if (isWords(base) && isWords(mine) && isWords(theirs)) {
    const added = mine.filter((word) => !base.includes(word) && !theirs.includes(word))
    return [...theirs.filter((word) => mine.includes(word) || !base.includes(word)), ...added]
  }
  clash()
  return mine
}

/**
 * useBasis follows the values of a form. read fetches the stored ones, and passes version on to a request that has an ETag.
 * A form that is filled from an item of a list gives that item's version as opened.
 */
export function useBasis<F>(values: Ref<F>, read: (version: Ref<string>) => Promise<F>, opened = '') {
  const version = ref(opened)
  const base = shallowRef(copy(values.value))

  function fill(stored: F, itsVersion: string) {
    values.value = stored
    base.value = copy(values.value)
    version.value = itsVersion
  }
  async function load() {
    const fetched = ref('')
    const stored = await read(fetched)
    fill(stored, fetched.value)
    return stored
  }

  /** save runs a request that passes version on. */
  async function save<T>(send: (version: Ref<string>) => Promise<T>, retries = 1): Promise<T> {
    try {
      const answer = await send(version)
      base.value = copy(values.value)
      return answer
    } catch (e) {
      if (!(e instanceof ApiError) || e.problem.code !== 'changed_meanwhile') throw e
      const fetched = ref(e.problem.version ?? version.value)
      const theirs = await read(fetched)
      version.value = fetched.value
      if (retries && same(theirs, base.value)) return save(send, retries - 1) // The change was to nothing that this form shows.
      let clashed = false
      values.value = merge(base.value, copy(values.value), copy(theirs), () => { clashed = true }) as F
      base.value = copy(theirs)
      throw new ApiError({ ...e.problem, detail: t(clashed ? 'error.changedSame' : 'error.changedOther') })
    }
  }
  return { version, base, fill, load, save }
}
