// Reads a list of people as Excel and WPS put it on the clipboard. Whatever it does not take is named in a remark.
import { read } from '../../shared/typed'
import { chinese } from './partywords'

export type Person = Record<string, string | number | boolean>
export interface Remark {
  what: 'unreadLine' | 'unreadColumn' | 'unreadCell' | 'rounded' | 'twice' | 'otherTotal'
  line: number
  text: string
}
type Column = keyof typeof chinese.headings | undefined

const tight = (text: string) => text.replace(/\s/g, '')
const rounded = /^\d(\.\d+)?E\+\d+$/i

/** A cell that holds a line break or a tab stands in quotes. A list from a chat has commas or spaces for tabs. */
function rowsOf(pasted: string): string[][] {
  const text = pasted.replace(/\p{Cf}/gu, '').replace(/\r\n?/g, '\n')
  const clean = (cell: string) => cell.normalize('NFKC').replace(/\s+/g, ' ').trim().replace(/^'/, '')
  if (!text.includes('\t')) return text.split('\n').map((line) => clean(line).split(/ ?(?:[;\u3001]|,(?!\d{3}\b)) ?| /))
  const rows: string[][] = [[]]
  for (const [, quoted, plain, end] of `${text}\n`.matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    rows[rows.length - 1].push(clean(quoted?.replace(/""/g, '"') ?? plain))
    if (end === '\n') rows.push([])
  }
  return rows
}

const heading = (cell: string) =>
  Object.entries(chinese.headings).find(([, pattern]) => pattern.test(tight(cell).replace(/\(.*\)|\/.*|\*/g, '')))?.[0] as Column

/** Tells a column without a heading by what most of its cells look like. */
function guess(cells: string[], at: number): Column {
  const most = (fits: (cell: string) => boolean) => cells.filter(fits).length * 2 > cells.length
  if (!at && most((c) => /^\d{1,3}\.?$/.test(c))) return 'serial'
  if (most((c) => /^\w{18}$/.test(c) || rounded.test(c))) return 'idcard'
  if (most((c) => /^(1\d{10}|0\d{9,11})$/.test(c.replace(/-/g, '')))) return 'phone'
  if (most((c) => c in chinese.sexes)) return 'sex'
  if (most((c) => chinese.elected.test(c))) return 'representative'
  if (most((c) => !/\d{8}/.test(c) && typeof read('money', c) === 'number')) return 'amount'
  if (most((c) => c.length > 4 && chinese.address.test(c) && !chinese.firm.test(c))) return 'address'
  if (most((c) => chinese.name.test(c))) return 'name'
}

/** Of several columns with sums only the one that says what is owed is taken. Of other doubles, the first. */
function columnsOf(head: string[] | undefined, body: string[][]): Column[] {
  const width = Math.max(0, ...body.map((row) => row.length))
  const all = head?.map(heading) ??
    Array.from({ length: width }, (_, at) => guess(body.map((row) => tight(row[at] ?? '')).filter(Boolean), at))
  let sums = [...all.keys()].filter((at) => all[at] === 'amount')
  if (sums.length > 1) sums = sums.filter((at) => chinese.owed.test(head?.[at] ?? ''))
  return all.map((key, at) => ((key === 'amount' ? sums.length === 1 && sums[0] === at : all.indexOf(key) === at) ? key : undefined))
}

/** Returns undefined for a cell that does not fit its column. The box checks the digits of numbers when the form is sent. */
function valueOf(key: Column, cell: string, title = ''): Person[string] | undefined {
  switch (key) {
    case 'name': return /^[\p{sc=Han} ]+$/u.test(cell) ? tight(cell) : cell
    case 'idcard': case 'phone': // A cell that is formatted as a number has separators and decimals.
      return rounded.test(cell) || !/\d{3}/.test(cell) ? undefined : tight(cell).replace(/\.00?$|,/g, '').toUpperCase()
    case 'sex': return chinese.sexes[cell.toLowerCase()]
    case 'representative': return chinese.yes.test(cell) || (chinese.no.test(cell) ? false : undefined)
    case 'amount': {
      const sum = read('money', title.includes(chinese.tenThousand) && /\d$/.test(cell) ? cell + chinese.tenThousand : cell)
      return typeof sum === 'number' && !/,(?!\d{3})/.test(cell) ? sum : undefined
    }
  }
  return cell
}

export function readRoster(pasted: string): { people: Person[]; remarks: Remark[] } {
  const rows = rowsOf(pasted)
  const headAt = rows.findIndex((row) => row.some((cell) => heading(cell) === 'name'))
  const head: string[] | undefined = rows[headAt]
  const columns = columnsOf(head, rows)
  const people: Person[] = []
  const remarks: Remark[] = []
  rows.forEach((row, at) => {
    const whole = row.filter(Boolean).join(' ')
    const remark = (what: Remark['what'], text = whole) => void remarks.push({ what, line: at + 1, text })
    if (!whole || row.join() === head?.join()) return
    if (chinese.total.test(tight(whole))) {
      const sums = columns.indexOf('amount')
      const total = people.reduce((sum, p) => sum + Number(p.amount ?? 0), 0)
      return row[sums] && valueOf('amount', row[sums], head?.[sums]) !== total ? remark('otherTotal', row[sums]) : remark('unreadLine')
    }
    if (at < headAt || !chinese.name.test(row[columns.indexOf('name')] ?? '')) return remark('unreadLine')
    const person: Person = {}
    row.forEach((cell, i) => {
      const key = columns[i] ?? (chinese.elected.test(cell) ? 'representative' : undefined)
      if (key === 'serial' || chinese.nothing.test(cell)) return
      const value = key && (!columns[i] || valueOf(key, cell, head?.[i]))
      if (key && value !== undefined) person[key] = value
      else if (key || !head?.[i]) remark(rounded.test(cell) ? 'rounded' : 'unreadCell', cell)
      else if (!remarks.some((r) => r.what === 'unreadColumn' && r.text === head[i])) remark('unreadColumn', head[i])
    })
    if (people.some((p) => isSame(p, person))) remark('twice')
    else people.push(chinese.firm.test(String(person.name)) ? { ...person, kind: 'company' } : person)
  })
  return { people, remarks }
}

/** Namesakes are told apart by their ID cards. */
export const isSame = (a: Record<string, unknown>, b: Record<string, unknown>) =>
  (a.idcard && b.idcard ? a.idcard === b.idcard : a.name === b.name)
