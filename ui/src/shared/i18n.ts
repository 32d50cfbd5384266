// Two complete dictionaries; a test compares their keys. English is loaded
// when somebody asks for it.
import { ref } from 'vue'
import { rememberLang, startingLang, type Lang } from './language'
import { reworded, rewordedEnglish } from './locale/reworded'
import zh from './locale/zh'

export * from './format'
export type Key = keyof typeof zh
export type { Lang }
export type Values = Record<string, string | number>
export type Dictionaries = { zh: Record<string, string>; en?: Record<string, string> }

const dictionaries: Dictionaries = { zh }
export const lang = ref<Lang>('zh')

async function show(l: Lang): Promise<void> {
  if (l === 'en') dictionaries.en ??= (await import('./locale/en')).default
  lang.value = l
  document.documentElement.lang = l === 'en' ? 'en' : 'zh-CN'
}
/** setLang is a person's choice, which holds for all screens of this box in this browser. */
export function setLang(l: Lang): Promise<void> {
  rememberLang(l)
  return show(l)
}
export const otherLang = () => setLang(lang.value === 'en' ? 'zh' : 'en')

/** languageReady resolves when the starting language is loaded. */
export const languageReady: Promise<void> = typeof document === 'undefined' ? Promise.resolve() : show(startingLang())

/** fill puts values where they stand by name in braces. `{n|day|days}` is the singular or the plural, by the value of n. */
const fill = (text: string, values: Values): string =>
  text.replace(/\{(\w+)(?:\|([^|{}]*)\|([^|{}]*))?\}/g, (_, name: string, one: string | undefined, many: string) => {
    const value = String(values[name] ?? '')
    if (one === undefined) return value
    return value === '1' ? one : many
  })
/** translate gives the string of a key with its values. A key that no
 *  dictionary has says itself. */
export const translate = (from: Dictionaries, key: string, values: Values = {}): string =>
  fill(from[lang.value]?.[key] ?? from.zh[key] ?? key, values)
export const t = (key: Key, values?: Values): string => translate(dictionaries, key, values)
/** labelled puts a value after its label, in a form that needs no grammar. */
export const labelled = (label: string, value?: string): string => (value ? t('mark.labelled', { label, value }) : label)
/** Says which call about a matter this is. Petitioners also write and visit. */
export const nthCall = (kind: string, n: number): string => t(kind === 'petition' ? 'row.petitions' : 'row.calls', { n })

/** say picks the language of a text that a definition carries. */
export const say = (x: { zh: string; en: string } | undefined): string =>
  (x ? (lang.value === 'en' && rewordedEnglish(x)) || reworded(x) : '')

/** dictionary gives the words of an ability that lives in a folder of its own,
 *  and those that all share. A declared function exists before any module of a
 *  circle has run. */
export function dictionary<K extends string>(words: Record<K, { zh: string; en: string }>) {
  const own = (key: string): key is K => key in words
  return (key: K | Key, values: Values = {}): string => (own(key) ? fill(say(words[key]), values) : t(key, values))
}
