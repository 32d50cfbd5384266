// Finds the mentions in a message. The text alone says who is mentioned, so a draft or a pasted text works like a typed one.
export interface Target {
  id: string
  name: string
  office?: string
  pinyin?: string
  initials?: string
}

const sign = /(^|[^\w.])[@\uff20]/g // not the sign in an e-mail address

/** Gives people of one name their office, and then a number, so that each name means one target. */
export function distinct(targets: Target[]): Target[] {
  const taken = new Set<string>()
  return targets.map((target) => {
    const shared = targets.some((other) => other !== target && other.name === target.name)
    const base = shared && target.office ? `${target.name}(${target.office})` : target.name
    let name = base
    for (let n = 2; taken.has(name); n++) name = `${base}${n}`
    taken.add(name)
    return { ...target, name }
  })
}

/** The ids of the targets that a text mentions, and the words after an @ that name none. The longest name wins, then the first. */
export function mentionsIn(text: string, targets: Target[]): { ids: string[]; unknown: string[] } {
  const [ids, unknown] = [new Set<string>(), new Set<string>()]
  for (const found of text.matchAll(sign)) {
    const rest = text.slice(found.index + found[0].length)
    const best = targets.filter((x) => x.name && rest.startsWith(x.name))
      .reduce<Target | undefined>((a, b) => (a && a.name.length >= b.name.length ? a : b), undefined)
    const word = /^[\p{L}\p{N}]{1,12}/u.exec(rest)
    if (best) ids.add(best.id)
    else if (word) unknown.add(word[0])
  }
  return { ids: [...ids], unknown: [...unknown] }
}

/** What is being typed after an @ that stands before the caret. */
export const queryBefore = (text: string): string | undefined => /(?:^|[^\w.])[@\uff20]([\p{L}\p{N}']{0,12})$/u.exec(text)?.[1]

export function matching(targets: Target[], query: string): Target[] {
  const typed = query.toLowerCase().replace(/'/g, '')
  return targets.filter((x) => [x.name, x.office, x.pinyin, x.initials].some((word) => word?.toLowerCase().includes(typed)))
}
