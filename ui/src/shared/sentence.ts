// Picks the village and the telephone out of what a caller said. Where the text names several, none is guessed.
import type { Schemas } from './behind'

type Organisation = Schemas['Organisation']

export const sentenceFields = ['title', 'place', 'content', 'facts']
export const sentenceOf = (value: (path: string) => unknown) => sentenceFields.map((path) => value(path) ?? '').join('\n')

const only = (found: string[]) => (new Set(found).size === 1 ? found[0] : undefined)

// A mobile number, or a landline with its area code, that is not part of a longer number.
const telephone = /(?:^|[^\dA-Za-z])(?:\+?86[ -]?)?(1[3-9]\d[ -]?\d{4}[ -]?\d{4}|0[1-9]\d{1,2}[ -]?[2-9]\d{6,7})(?![\dA-Za-z])/g

export function phoneIn(text: string): string | undefined {
  const found = [...text.normalize('NFKC').matchAll(telephone)].map((m) => m[1])
  const digits = only(found.map((number) => number.replace(/\D/g, '')))
  return digits?.startsWith('0') ? found[0].replace(' ', '-') : digits
}

/** The two endings of a village's name, "village" and "community", which callers mix up. */
const endings = ['\u6751', '\u793e\u533a']

/** villageIn finds a village below `home`. A name without its ending is too often an ordinary word or a family to count. */
export function villageIn(text: string, organisations: Organisation[], home?: string): string | undefined {
  const named = organisations.filter((o) => o.level === 'village' && !o.closed).flatMap((village) => {
    const ending = endings.find((e) => village.name.endsWith(e))
    const stem = ending ? village.name.slice(0, -ending.length) : ''
    const names = stem.length > 1 ? endings.map((e) => stem + e) : [village.name]
    return names.filter((name) => text.includes(name)).map((name) => ({ village, name }))
  })
  const parent = (o?: Organisation) => organisations.find((x) => x.code === o?.parent)
  const own = named.filter(({ village }) => village.parent === home || parent(village)?.parent === home)
  // A village's real name goes before another's variant, and a name that stands only inside a longer one is not meant.
  const meant = own.filter(({ village, name }) => {
    const longer = named.filter((other) => other.name !== name && other.name.includes(name))
    const taken = name !== village.name && own.some((other) => other.village.name === name)
    return !taken && longer.reduce((rest, other) => rest.split(other.name).join(' '), text).includes(name)
  })
  return only(meant.map(({ village }) => village.code))
}
