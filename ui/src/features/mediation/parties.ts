// The parties of a case as a form has them: those that stand, with what was typed over and added.
import { computed } from 'vue'
import { itemsOf } from '../../shared/group'
import type { CaseForm } from './form'
import { chinese } from './partywords'
import { t } from './words'

export const roles = ['applicant', 'respondent', 'third'] as const
/** From this many on, the people of one side stand in a table. */
export const groupSize = 5

export function useParties({ step, record, field }: CaseForm) {
  const standing = itemsOf('parties', Object.keys(record.fields))
  const all = computed(() => {
    const typed = Object.keys(step.values.value).filter((path) => step.values.value[path] !== undefined)
    return itemsOf('parties', [...typed, ...Object.keys(record.fields)])
  })
  /** Older versions of the kind lack some details. */
  const has = (key: string) => field('parties').field.fields!.some((f) => f.key === key)
  /** A masked value is known only to those who may read it in full. */
  function of(n: number, key: string) {
    const stands = record.fields[`parties/${n}/${key}`]
    return step.values.value[`parties/${n}/${key}`] ?? (stands?.masked ? stands.full : stands?.v)
  }
  const side = (role: string) => all.value.filter((n) => of(n, 'role') === role)
  const isFirm = (n: number) => of(n, 'kind') === 'company'
  const total = (some: number[]) => some.map((n) => of(n, 'amount')).reduce<number>((sum, v) => sum + (typeof v === 'number' ? v : 0), 0)
  function set(n: number, details: Record<string, unknown>) {
    for (const [key, v] of Object.entries(details)) if (v !== of(n, key)) step.set(`parties/${n}/${key}`, v)
  }
  /** The props of FieldInput for one detail. What stands is sent only if it is typed over. */
  function detail(n: number, key: string, required = false) {
    const path = `parties/${n}/${key}`
    const title = key === 'idcard' && isFirm(n) ? { title: { zh: t('creditCode'), en: t('creditCode') } } : {}
    return { ...field(path, required, title), values: { [path]: of(n, key) ?? (key === 'represented' || undefined) } }
  }
  function add(role: string) {
    const n = Math.max(-1, ...all.value) + 1
    set(n, { role, kind: 'person', consent: 'asked' })
    return n
  }
  function remove(n: number) {
    for (const path of Object.keys(step.values.value)) if (path.startsWith(`parties/${n}/`)) step.set(path, undefined)
  }
  /** Names some parties as a clause does. Only a whole side is shortened, since the agreement lists its people. */
  const named = (some: number[]) => roles.flatMap((role) => {
    const names = side(role).filter((n) => some.includes(n)).map((n) => of(n, 'name') ?? '')
    const short = names.length >= groupSize && names.length === side(role).length
    return names.length ? chinese.roles[role] + (short ? names[0] + chinese.others(names.length) : names.join(chinese.and)) : []
  }).join(chinese.and)
  return { standing, all, has, of, side, isFirm, total, set, detail, add, remove, named }
}

/** Model clauses let the respondent perform to the applicant. This puts the chosen parties in their places. */
export const withParties = (clause: string, performs: string, receives: string) => clause.replace(chinese.sides, (side) =>
  (side === chinese.roles.respondent ? performs || chinese.nobody[0] : receives || chinese.nobody[1]))
