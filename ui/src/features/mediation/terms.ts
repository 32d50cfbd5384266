// Words the terms of an agreement. They are Chinese whatever language the screen speaks.
import { isRead } from '../../shared/typed'
import { chinese as sides } from './partywords'
import { chinese } from './words'

/** A whole number in capitals. One zero stands for any run of skipped places. */
function whole(n: number): string {
  const unit = chinese.units.find(([size]) => n >= size)
  if (!unit) return chinese.capitals[n]
  const [size, name] = unit
  const rest = n % size
  return whole((n - rest) / size) + name + (rest ? (rest < size / 10 ? chinese.capitals[0] : '') + whole(rest) : '')
}

/** A sum of fen in the capitals that cannot be altered with a stroke. */
export function inCapitals(sum: number): string {
  const [fen, jiao, yuan] = [sum % 10, Math.floor(sum / 10) % 10, Math.floor(sum / 100)]
  if (!jiao && !fen) return whole(yuan) + chinese.yuan + chinese.even
  return (yuan ? whole(yuan) + chinese.yuan : '') + (jiao ? whole(jiao) + chinese.jiao : yuan ? whole(0) : '') +
    (fen ? whole(fen) + chinese.fen : '')
}

export function inFiguresAndCapitals(sum: number): string {
  const yuan = String(Math.floor(sum / 100)).replace(/\B(?=(\d{3})+$)/g, ',')
  return chinese.sum(inCapitals(sum), `${yuan}.${String(sum % 100).padStart(2, '0')}`)
}

/** What stands in the terms for the sum and for the deadline. Each is its blank until it is known. */
export type Wording = [sum: string, deadline: string]
const blanks: Wording = [chinese.sumBlank, chinese.deadlineBlank]

export function wordingOf(sum: unknown, manner: unknown, day: unknown): Wording {
  const dated = typeof day === 'string' && day && isRead('date', day) ? chinese.by(day.split('-').map(Number)) : undefined
  const deadline = { immediate: chinese.atOnce, instalments: chinese.inInstalments, dated }[String(manner)]
  return [typeof sum === 'number' && sum > 0 ? inFiguresAndCapitals(sum) : blanks[0], deadline ?? blanks[1]]
}

/** Keeps the text in step with a sum or a deadline that has changed. */
export const reword = (text: string, before: Wording, now: Wording): string =>
  now.reduce((out, words, i) => out.split(before[i]).join(words).split(blanks[i]).join(words), text)

/** Keeps the text in step with changed names. It touches only those that follow a role, as model clauses write them. */
export function rename(text: string, before: string[], now: string[]): string {
  const known = before.filter(Boolean).sort((a, b) => b.length - a.length)
  if (!known.length) return text
  const name = `(?:${known.map((n) => n.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')})`
  const named = new RegExp(`(${Object.values(sides.roles).join('|')})(${name}(?:${sides.and}${name})*)`, 'g')
  return text.replace(named, (_, role: string, list: string) =>
    role + list.replace(new RegExp(name, 'g'), (was) => now[before.indexOf(was)] || was))
}

/** The names for the text. While one is typed it may be empty or equal another, and then the text keeps the one before. */
export const usableNames = (before: string[], typed: string[]): string[] =>
  typed.map((name, n) => (name && !typed.some((other, i) => i !== n && other === name) ? name : before[n] ?? ''))

/** Appends a clause as the next numbered item. */
export function addClause(terms: string, clause: string, wording: Wording): string {
  const written = terms.trimEnd()
  const items = written.split('\n').filter((line) => chinese.numbered.test(line)).length
  const first = written && !items ? chinese.item(1) : '' // What was typed by hand becomes the first item.
  return [first + written, chinese.item(items + (first ? 2 : 1)) + reword(clause, blanks, wording)].filter(Boolean).join('\n')
}

/** The range of the first blank that the mediator fills in by hand, or else the end of the text. */
export function firstBlank(terms: string): [number, number] {
  const found = [...terms.matchAll(chinese.blank)].find(([words]) => !blanks.includes(words))
  return found ? [found.index!, found.index! + found[0].length] : [terms.length, terms.length]
}
