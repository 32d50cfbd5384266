// The meeting layout: last week's brief, divided into pages so that every row has its place.
import { onBeforeUnmount, shallowRef, watch } from 'vue'
import { ApiError } from '../shared/api'
import BriefParts from './BriefParts.vue'
import BriefRows from './BriefRows.vue'
import { ownersOf, subjectOf, type Matter } from './briefrows'
import BriefText from './BriefText.vue'
import type { Page } from './frame'
import { t } from './i18n'
import { getBrief, type Brief } from './net'
import NumbersPanel from './NumbersPanel.vue'
import type { Panel } from './panels'
import { widthOf } from './signs'

type List = Brief['overdue']

const every = 3000 // ms, so that the wall follows the desk's release and the meeting's decisions
// The units of a column of panels, and of the parts of one.
const [width, heading, line, gap] = [560, 80, 42, 24]

/** Long remarks are divided, at the end of a sentence if they have one. */
const shortParagraphs = /.{1,150}(?:\p{Sentence_Terminal}|$)|.{1,150}/gmu

/** useBrief keeps the brief while a layout has it. */
export function useBrief(wanted: () => boolean) {
  const brief = shallowRef<Brief>()
  let timer = 0
  async function load() {
    clearTimeout(timer)
    if (!wanted()) return void (brief.value = undefined)
    try {
      const next = await getBrief()
      if (JSON.stringify(next) !== JSON.stringify(brief.value)) brief.value = next
    } catch (e) { // The snapshot's own request tells of a box that does not answer.
      if (e instanceof ApiError && [401, 403].includes(e.problem.status)) brief.value = undefined
    }
    clearTimeout(timer)
    timer = window.setTimeout(load, every)
  }
  watch(wanted, load, { immediate: true })
  onBeforeUnmount(() => clearTimeout(timer))
  return brief
}

/** pack divides things into runs that stay within a limit. */
export function pack<T>(things: T[], sizeOf: (thing: T) => number, limit: number): T[][] {
  const runs: T[][] = []
  let used = Infinity
  for (const thing of things) {
    if ((used += sizeOf(thing)) > limit) {
      runs.push([])
      used = sizeOf(thing)
    }
    runs[runs.length - 1].push(thing)
  }
  return runs
}

const linesOf = (text: string, size: number) => Math.ceil(widthOf(text, size) / width)
const sum = (sizes: number[]) => sizes.reduce((a, b) => a + b, 0)
const sizeOfRow = (m: Matter) => gap + line * sum([
  Math.min(2, linesOf(subjectOf(m), 30)), ...[m.demand, m.answer].map((note) => Math.min(3, linesOf(note ?? '', 28))),
  linesOf(ownersOf(m) + m.state, 27),
])

function rows(title: string, list: List, height: number): Panel[] {
  const note = t(list.items.length < list.total ? 'wall.brief.named' : 'wall.brief.total', { n: list.total, named: list.items.length })
  return pack(list.items, sizeOfRow, height - heading)
    .map((items) => ({ is: BriefRows, props: { title, note, items }, fills: heading + sum(items.map(sizeOfRow)) }))
}

function text(title: string, paragraphs: string[], height: number): Panel[] {
  const sizeOf = (paragraph: string) => gap + 1.3 * line * linesOf(paragraph, 36)
  return pack(paragraphs, sizeOf, height - heading)
    .map((part) => ({ is: BriefText, props: { title, paragraphs: part }, fills: heading + sum(part.map(sizeOf)) }))
}

function parts(title: string, all: Brief['channels'], note: string): Panel[] {
  return all.length ? [{ is: BriefParts, props: { title, note, parts: all }, fills: heading + 76 * Math.min(all.length, 8) }] : []
}

function numbers(title: string, all: Brief['totals'], before: string): Panel[] {
  const named = all.map((f) => ({
    name: f.code === 'overdue' ? t('wall.figures.overdue') : f.title, text: f.text, bad: f.code === 'overdue' && f.n > 0,
    below: f.before ? [`${before} ${f.before}`] : [],
  }))
  return all.length ? [{ is: NumbersPanel, props: { title, numbers: named }, fills: heading + 90 * all.length }] : []
}

interface BriefPages {
  pages: (Page & { fewest: number })[]
  panels: Record<string, Panel>
  /** The panels that may fill a short page. */
  spare: string[]
}

/** briefPages gives the figures first, and then what the meeting speaks of, in columns of some height. */
export function briefPages(b: Brief, height: number): BriefPages {
  const compared = b.totals[0].before ? t('wall.brief.compared', { before: b.before }) : ''
  const figures = [
    ...text(b.period, b.summary, height), ...numbers(t('wall.brief.totals'), b.totals, b.before),
    ...parts(t('wall.brief.channels'), b.channels, compared), ...parts(t('wall.brief.topics'), b.topics, compared),
    ...numbers(t('wall.brief.rates'), b.rates, b.before),
  ]
  const agenda = [
    ...rows(t('wall.brief.overdue'), b.overdue, height), ...rows(t('wall.brief.supervised'), b.supervised, height),
    ...rows(t('wall.brief.difficult'), b.difficult, height), ...parts(t('wall.brief.recurring'), b.recurring, ''),
    ...parts(t('wall.brief.places'), b.places, ''), ...text(t('wall.brief.remarks'), b.remarks.match(shortParagraphs) ?? [], height),
  ]
  const all = [...figures, ...agenda]
  const nameOf = (panel: Panel) => `brief${all.indexOf(panel)}`
  const columns = pack(agenda, (panel) => panel.fills, height)
  return {
    pages: [[figures], ...pack(columns, () => 1, 3)].map((some) => ({ id: 'brief', panels: some.flat().map(nameOf), fewest: some.length })),
    panels: Object.fromEntries(all.map((panel) => [nameOf(panel), panel])),
    spare: figures.slice(1).map(nameOf),
  }
}
