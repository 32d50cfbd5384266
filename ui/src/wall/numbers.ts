// What the panels of numbers say. A number that nobody knows is left out, and so is a zero that visitors would only wonder at.
import { lang } from '../shared/i18n'
import type { Section, Snapshot } from './feed'
import { t } from './i18n'
import { span } from './text'

/** Named is a number with its name. part is between 0 and 1, for a share. */
export interface Named { name: string; text: string; unit?: string; below?: string[]; part?: number; bad?: boolean }
export type Figure = NonNullable<Snapshot['outlook']>['rates'][number]

const count = (name: string, n: number | undefined, unit = ''): Named[] => (n ? [{ name, text: String(n), unit }] : [])

/** A sum with a note lacks what an imported register did not say, so it is a lower bound. */
export const atLeast = (f: Figure, text = f.text) => (f.note ? `${text}+` : text)

export const shares = (figures: (Figure | undefined)[]): Named[] => figures.flatMap((f) =>
  (f?.of ? [{ name: f.id === 'on_time' ? t('wall.rates.onTime') : f.title, text: f.text, part: f.n / f.of }] : []))

/** large writes a number from ten thousand on in the unit that the language has for that. */
function large(n: number, of: 'yuan' | 'people') {
  if (n < 10_000) return { text: String(Math.floor(n)), unit: t(`wall.unit.${of}`) }
  const scaled = n / (lang.value === 'zh' ? 10_000 : 1000)
  return { text: scaled.toFixed(scaled < 1000 ? 1 : 0), unit: t(`wall.unit.many.${of}`) }
}

export function amount(f?: Figure): Named[] {
  if (!f?.n) return []
  const { text, unit } = large(f.n / 100, 'yuan')
  return [{ name: t('wall.mediation.amount'), text: atLeast(f, text), unit }]
}

export function today(s: Section, { places, server_time: now }: Snapshot, visitors: boolean): Named[] {
  if (!s.today.open && !s.trend.some((d) => d.reported || d.closed || d.unknown)) return []
  const known = (day: { unknown?: boolean }, n: number) => (day.unknown ? '—' : String(n))
  const [reported, closed, yesterday] = [known(s.today, s.today.reported), known(s.today, s.today.closed), s.trend[s.trend.length - 2]]
  const numbers = [
    { name: t('wall.figures.reported'), text: reported }, { name: t('wall.figures.open'), text: String(s.today.open) },
  ]
  if (visitors) return [...numbers, { name: t('wall.figures.closed'), text: closed }]
  const most = Math.max(1, ...places.map((p) => s.open[p.code] ?? 0))
  const busiest = places.filter((p) => s.open[p.code] === most)
  return [
    { ...numbers[0], below: t('wall.figures.yesterday', { closed, n: known(yesterday, yesterday.reported) }).split('\n') },
    { ...numbers[1], below: busiest.length === 1 ? [t('wall.figures.most', { name: busiest[0].name, n: most })] : [] },
    {
      name: t('wall.figures.overdue'), text: String(s.today.overdue), bad: s.today.overdue > 0,
      below: s.overdue.slice(0, 1).map((r) => t('wall.figures.worst', { span: span(now - r.due_at) })),
    },
  ]
}

export function profile(of?: NonNullable<Snapshot['outlook']>['profile']): Named[] {
  const units = (level: string) => count(t(`wall.level.${level}`), of?.units[level], t('wall.unit.places'))
  const people = of?.population ? [{ name: t('wall.profile.population'), ...large(of.population, 'people') }] : []
  return [...units('township'), ...units('village'), ...people, ...units('grid'), ...units('station'), ...units('committee')].slice(0, 4)
}

export const matters = (name: string, f?: Figure) => count(name, f?.n, t('wall.unit.matters'))

export const forces = (all: NonNullable<Snapshot['outlook']>['forces'] = []): Named[] => all.map((f) => ({
  name: t(`wall.force.${f.sort}`), text: String(f.n),
  below: f.people ? [t(f.sort === 'shelter' ? 'wall.forces.room' : 'wall.forces.people', { n: f.people })] : [],
}))
