// Every panel that a page can name: how it is drawn, and how much it has to say.
import type { Component } from 'vue'
import BarsPanel from './BarsPanel.vue'
import { cameras } from './cameras'
import CardsPanel from './CardsPanel.vue'
import DutyPanel from './DutyPanel.vue'
import ExamplePanel from './ExamplePanel.vue'
import type { Snapshot } from './feed'
import FlowPanel from './FlowPanel.vue'
import HoursPanel from './HoursPanel.vue'
import { t } from './i18n'
import IncidentPanel from './IncidentPanel.vue'
import LinesPanel from './LinesPanel.vue'
import LivePanel from './LivePanel.vue'
import MapPanel from './MapPanel.vue'
import MonthsPanel from './MonthsPanel.vue'
import { amount, forces, matters, profile, shares, today, type Named } from './numbers'
import NumbersPanel from './NumbersPanel.vue'
import OverduePanel from './OverduePanel.vue'
import RosterPanel from './RosterPanel.vue'
import ScenePanel from './ScenePanel.vue'
import { names } from './text'
import TownsPanel from './TownsPanel.vue'
import TrendPanel from './TrendPanel.vue'
import WeekPanel from './WeekPanel.vue'

/** Panel fills so many units of a column's height. With 0 it has nothing to say, and is skipped.
 *  With Infinity it shares its column with no other. */
export interface Panel { is: Component; props?: object; fills: number }

const heading = 80 // units of a panel's frame and title
const rows = (n = 0, each = 100) => n && heading + n * each
const when = (says: unknown, fills: number) => (says ? fills : 0)

const numbers = (name: string, title: string, all: Named[], each = 100, note = ''): Panel =>
  ({ is: NumbersPanel, props: { class: name, title, note, numbers: all }, fills: rows(all.length, each) })

function bars(title: string, all: { text: string; count: number }[] = [], ranking = false): Panel {
  const some = all.filter((x) => x.count).map((x) => ({ name: x.text || t('wall.types.unknown'), n: x.count }))
  const compares = ranking || some.length > 1
  return { is: BarsPanel, props: { title, bars: some, ranking }, fills: when(compares, rows(some.length, 76)) }
}

/** panelsOf gives the panels of a page, fed with the figures of its kind. onOpen opens a township. */
export function panelsOf(data: Snapshot, page: string, onOpen: (code: string) => void): Record<string, Panel> {
  // The page of an emergency is about all matters, not about responses alone.
  const section = data.sections.find((s) => s.kind === page && s.kind !== 'incident') ?? data.sections[0]
  const { outlook, incident, places } = data
  const [all, visitors, year] = [section.kind === '', data.screen.layout === 'visitor', outlook?.year]
  const county = places.some((p) => p.level === 'township')
  const figure = (id: string) => [...year?.figures ?? [], ...outlook?.mediation ?? []].find((f) => f.id === id)
  const missing = data.missing?.length ? t('wall.cover.missing', { names: names(data.missing, 1) }) : ''
  const worked = (days: { reported: number; closed: number }[] = []) => days.some((d) => d.reported || d.closed)
  const byPlace = places.map((p) => ({ text: p.name, count: section.open[p.code] ?? 0 })).sort((a, b) => b.count - a.count)
  const shifts = data.roster.filter((s) => s.start !== data.duty.start).length
  const emergency = incident ? 250 + 90 * (incident.units.length || incident.steps.length) : 120
  const scene = [incident?.people.some((p) => p.n), incident?.picture, incident?.turnout, ...cameras.value].filter(Boolean).length
  return {
    map: { is: MapPanel, props: { section, page, onOpen }, fills: when(places.length, data.outline || data.base_map ? Infinity : 700) },
    figures: numbers('figures', t('wall.figures.title'), today(section, data, visitors), 140, missing),
    hours: { is: HoursPanel, fills: when(outlook?.hours.some(Boolean), 200) },
    trend: { is: TrendPanel, props: { section }, fills: when(worked(section.trend.slice(0, -7)), 330) },
    week: { is: WeekPanel, fills: when(worked(outlook?.week), 700) },
    rates: numbers('rates', t('wall.rates.title'), shares(outlook?.rates ?? []), 120),
    types: bars(t(all ? 'wall.kinds.title' : 'wall.types.title'), section.types),
    states: bars(t(all ? 'wall.open.title' : 'wall.states.title'), section.states),
    outcomes: bars(t('wall.outcomes.title'), section.outcomes),
    places: county
      ? { is: TownsPanel, props: { places, onOpen, visitors }, fills: rows(places.length) }
      : bars(t('wall.places.title'), byPlace, true),
    overdue: { is: OverduePanel, props: { section }, fills: rows(section.overdue.length) },
    live: { is: LivePanel, props: { visitors }, fills: rows(data.live.length) },
    cards: { is: CardsPanel, fills: rows(data.cards.length, 70) },
    duty: { is: DutyPanel, fills: when(data.duty.slot || shifts, page === 'duty' ? 460 : 180) },
    roster: { is: RosterPanel, fills: rows(shifts, 70) },
    forces: numbers('forces', t('wall.forces.title'), forces(outlook?.forces)),
    lines: { is: LinesPanel, props: { onOpen }, fills: when(county, 700) },
    incident: { is: IncidentPanel, fills: emergency },
    head: { is: IncidentPanel, props: { part: 'head' }, fills: 250 },
    tasks: { is: IncidentPanel, props: { part: 'tasks' }, fills: emergency },
    scene: { is: ScenePanel, fills: when(scene || incident?.response, 150 + 280 * scene) },
    profile: numbers('profile', t('wall.profile.title'), profile(outlook?.profile), 90),
    year: numbers('year', t('wall.year.title'), [
      ...matters(t('wall.year.reported'), figure('reported')), ...matters(t('wall.year.closed'), figure('closed')),
      ...matters(t('wall.year.satisfied'), figure('satisfaction')),
    ], 100, missing),
    months: { is: MonthsPanel, fills: when(worked(year?.trend), 300) },
    results: numbers('results', t('wall.results.title'),
      shares([figure('mediation_success'), figure('satisfaction'), figure('in_village')?.n ? figure('in_village') : undefined]), 140),
    events: bars(t('wall.year.events'), year?.events),
    disputes: bars(t('wall.year.disputes'), year?.disputes),
    flow: { is: FlowPanel, fills: when(figure('dispute_new')?.n, 800) },
    mediation: numbers('mediation', t('wall.flow.title'), [
      ...matters(t('wall.flow.0'), figure('dispute_new')), ...matters(t('wall.flow.1'), figure('dispute_success')),
      ...amount(figure('dispute_amount')),
    ]),
    example: { is: ExamplePanel, fills: when(outlook?.example, 520) },
  }
}
