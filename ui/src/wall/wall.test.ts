import { mount } from '@vue/test-utils'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import { serverNow } from '../shared/live'
import AlarmBanner from './AlarmBanner.vue'
import { isFlood, loudOf, repeatAfter } from './bell'
import { ails, isNight, shiftAt, sweeps } from './care'
import { companionsOf } from './companions'
import { freshnessOf, merge, useFeed, waitFor, type WallAlarm } from './feed'
import { fitScreen, frameOf, geometry, none, size, squeezed, unitOf, type Offer, type Page } from './frame'
import { turned } from './rotation'
import { fontFor, type Geometry } from './sight'
import { seconds, span, when } from './text'

const walls: [number, number][] = [
  [1920, 1080], [2560, 1080], [3840, 1080], [3840, 2160], [5760, 1080],
  [5760, 2160], [7680, 1080], [7680, 2160], [1080, 1920], [1366, 768],
]
const overview = { id: 'overview', panels: ['map', 'figures', 'trend', 'types', 'mediation', 'overdue', 'live', 'duty'] }
const built = (g: Partial<Geometry>): Geometry => ({ ...none, ...g })
const offer = (page: Page, empty: string[] = [], spare: string[] = []): Offer =>
  ({ ...page, spare, fills: (name) => (empty.includes(name) ? 0 : 480) })
const columnsOf = (width: number, ...pages: Offer[]) =>
  frameOf(width, 1080, none, pages).sheets.map((s) => s.cells.map((c) => [...c.top, ...c.columns.flat()].join(' ')))

describe('frame', () => {
  it('is the same picture on every wall of a shape', () => {
    expect([[1920, 1080], [3840, 2160], [3840, 1080], [1080, 1920], [1440, 1080]].map(([w, h]) => unitOf(w, h, none)))
      .toEqual([1, 2, 1, 1, 1])
    expect(unitOf(1366, 768, none)).toBeCloseTo(0.711, 3)
  })
  const page = { id: 'overview', panels: ['map', 'figures', 'hours', 'rates', 'live', 'duty'] }
  it('has the large panel in the middle, and more on both sides of a broad wall', () => {
    const spare = companionsOf('overview', false, false)
    expect(columnsOf(1920, offer(page, [], spare))).toEqual([['figures rates', 'map hours', 'live duty']])
    expect(columnsOf(3840, offer(page, [], spare))).toEqual([['figures overdue', 'rates types', 'map hours', 'live trend', 'duty events']])
  })
  it('gives the room of a panel with nothing to say to its neighbours, and skips a page with none', () => {
    expect(columnsOf(1920, offer(page, ['hours', 'rates', 'duty']))).toEqual([['map', 'figures live']])
    expect(columnsOf(1920, offer(page, ['rates', 'duty', 'live']))).toEqual([['map', 'figures hours']])
    expect(columnsOf(1920, offer(page, ['map', 'hours']))).toEqual([['figures rates', 'live duty']])
    expect(columnsOf(1920, offer(page, page.panels, ['trend']), offer({ id: 'week', panels: ['week'] }, [], ['trend']))).toEqual([['week']])
  })
  it('offers visitors nothing about overdue matters, stages or staff', () => {
    const offered = ['overview', 'profile', 'mediation', 'week', 'cards', 'petition'].flatMap((id) => companionsOf(id, true, true))
    expect(offered.filter((name) => ['overdue', 'states', 'live', 'figures', 'cards', 'duty', 'places'].includes(name))).toEqual([])
  })
  it('opens a stored page that names the chart of villages', () => {
    expect(columnsOf(1920, offer({ id: 'villages', panels: ['skyline', 'overdue', 'cards'] }))).toEqual([['overdue cards']])
    expect(columnsOf(1920, offer({ id: 'villages', panels: ['skyline'] }))).toEqual([['map']])
  })
  it('gives the tasks of an emergency a picture of their own between bezels', () => {
    const page = { id: 'incident', panels: ['map', 'scene', 'incident'] }
    const [sheet] = frameOf(3840, 1080, built({ columns: 4, rows: 2, bezel_um: 900 }), [offer(page)]).sheets
    expect(sheet.cells.flatMap((c) => c.columns.flat()).slice(0, 4)).toEqual(['map', 'head', 'scene', 'tasks'])
  })
  it('reads from the farthest seat', () => {
    expect([
      fontFor(built({ pitch_um: 1250, seat_cm: 600 }), 16),
      fontFor(built({ pitch_um: 1250, seat_cm: 600 }), 20),
      fontFor(built({ pitch_um: 900, seat_cm: 800 }), 20),
    ]).toEqual([25, 31, 57])
    const eight = built({ pitch_um: 900, seat_cm: 800 })
    expect(unitOf(3840, 2160, eight) * 26).toBeCloseTo(57) // lists and alarms
    expect(unitOf(3840, 2160, eight) * 62).toBeGreaterThan(fontFor(eight, 45)) // the smallest figures
    expect(unitOf(3840, 2160, eight) * 46).toBeGreaterThan(fontFor(eight, 30)) // the title
    expect(unitOf(3840, 2160, built({ pitch_um: 900, seat_cm: 100 }))).toBe(2)
  })
  it('shows every panel of a page once, on one picture or on several, and never two in one place', () => {
    const bezels = [
      none,
      built({ columns: 2, rows: 2, bezel_um: 3500 }),
      built({ columns: 3, rows: 3, bezel_um: 3500 }),
      built({ columns: 3, rows: 1, bezel_um: 1800 }),
      built({ columns: 3, rows: 3, bezel_um: 3500, pitch_um: 1590, seat_cm: 800 }),
      built({ columns: 4, rows: 2, bezel_um: 900 }),
      built({ pitch_um: 900, seat_cm: 800 }),
      built({ columns: 16, rows: 16, bezel_um: 900 }),
    ]
    for (const g of bezels) {
      for (const [w, h] of walls) {
        const { sheets } = frameOf(w, h, g, [offer(overview)])
        const names = sheets.flatMap((s) => s.cells.flatMap((c) => [...c.top, ...c.columns.flat()]))
        expect(names, `${w}x${h} ${JSON.stringify(g)}`).toEqual(expect.arrayContaining(overview.panels))
        for (const s of sheets) {
          const taken = s.cells.flatMap((c) =>
            Array.from({ length: c.w * c.h }, (_, i) => `${c.x + (i % c.w)} ${c.y + Math.floor(i / c.w)}`),
          )
          expect(new Set(taken).size, `${w}x${h} ${JSON.stringify(g)}`).toBe(taken.length)
        }
      }
    }
  })
})

describe('a picture that is shown in another ratio', () => {
  it('is drawn in that of the wall and pressed into what is sent', () => {
    vi.stubGlobal('innerWidth', 1920)
    vi.stubGlobal('innerHeight', 1080)
    fitScreen()
    geometry.value = { ...none, wide_pm: 2000 } // 16:9 on a wall of 32:9
    expect([size.value, squeezed.value]).toEqual([{ width: 3840, height: 1080 }, { x: 2, y: 1 }])
    geometry.value = { ...none, wide_pm: 750 } // on one of 4:3
    expect(size.value).toEqual({ width: 1920, height: 1440 })
    geometry.value = none
    expect(size.value).toEqual({ width: 1920, height: 1080 })
    vi.unstubAllGlobals()
  })
})

describe('care', () => {
  const noon = Date.UTC(2026, 0, 1, 4) // 12:00 in China
  const well = { now: noon, begun: noon - 3_600_000, heap: 25e6, errors: 0, again: 0 }
  it('begins anew at half past four', () => {
    expect([16.4, 16.6].map((h) => ails({ ...well, now: noon + h * 3_600_000 }))).toEqual([false, true])
  })
  it('and after faults, but not for ever', () => {
    expect([well, { ...well, heap: 500e6 }, { ...well, errors: 3 }, { ...well, errors: 3, again: 3 }].map(ails))
      .toEqual([false, true, true, false])
  })
  it('leaves no line on the same pixels, and never goes far', () => {
    const spots = Array.from({ length: 9 }, (_, i) => shiftAt(i * 180_000))
    expect(new Set(spots.map(String)).size).toBe(9)
    expect(Math.max(...spots.flat().map(Math.abs))).toBe(4)
  })
  it('is darker at night, and sweeps its pixels at three', () => {
    const at = (hours: number) => Date.UTC(2026, 2, 2) + (hours - 8) * 3600_000 // in China
    expect([21.9, 22, 23.9, 24, 29.9, 30].map((h) => isNight(at(h)))).toEqual([false, true, true, true, true, false])
    expect([2.99, 3, 3.08, 3.09].map((h) => sweeps(at(h)))).toEqual([false, true, true, false])
  })
})

describe('rotation', () => {
  const o = { held: false, seconds: 30, count: 7 }
  const start = { at: 0, since: 0, heldAt: -60_000 }
  it('turns after its time, and begins again', () => {
    expect([29_999, 30_000].map((now) => turned(start, now, o).at)).toEqual([0, 1])
    expect(turned({ ...start, at: 6 }, 30_000, o).at).toBe(0)
    expect(turned(start, 90_000, { ...o, count: 1 }).at).toBe(0)
  })
  it('stands still while an alarm waits, and a minute after it', () => {
    const held = turned(start, 100_000, { ...o, held: true })
    expect([159_999, 160_000].map((now) => turned(held, now, o).at)).toEqual([0, 1])
  })
})

describe('freshness', () => {
  it('is late, grey, cut off', () => {
    expect([0, 29_999, 30_000, 44_999, 45_000, 59_999, 60_000].map(freshnessOf))
      .toEqual(['fresh', 'fresh', 'late', 'late', 'stale', 'stale', 'cut'])
  })
  it('asks at once for an alarm, but never without pause, and within a second for the rest', () => {
    expect([waitFor(true, 400), waitFor(true, 5), waitFor(false, 5), waitFor(false, 1000), waitFor(false, Infinity)])
      .toEqual([0, 195, 695, 0, 0])
  })
  it('keeps what did not change, so that it is not drawn again', () => {
    const trend = [{ date: '01-01', reported: 1 }]
    const data: Partial<{ trend: { date: string; reported: number }[]; as_of: number }> = { trend, as_of: 1 }
    merge(data, { trend: [{ date: '01-01', reported: 1 }], as_of: 2 })
    expect(data.trend).toBe(trend)
    expect(data.as_of).toBe(2)
    merge(data, { trend: [{ date: '01-01', reported: 2 }], as_of: 3 })
    expect(data.trend).not.toBe(trend)
    merge(data as object, { as_of: 4 })
    expect(data).toEqual({ as_of: 4 })
  })
})

describe('a wall whose box is gone', () => {
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })
  /** hang shows a wall against a box that a test can change. */
  function hang() {
    const box = {
      answers: ((): Promise<Response> => Promise.resolve(box.snapshot())) as (o: RequestInit) => Promise<Response>,
      version: '1',
      asked: 0,
      snapshot: () => {
        const now = Date.now() + 600_000
        const data = { as_of: now, server_time: now, box: { version: box.version }, live: [{ id: 'a' }] }
        return new Response(JSON.stringify(data), { headers: { 'Content-Type': 'application/json' } })
      },
    }
    vi.useFakeTimers()
    vi.stubGlobal('EventSource', class { addEventListener() {} close() {} })
    vi.stubGlobal('fetch', (_: Request, o: RequestInit) => { box.asked++; return box.answers(o) })
    let feed!: ReturnType<typeof useFeed>
    const w = mount(defineComponent({ setup() { feed = useFeed(() => ''); return () => h('i') } }))
    return { box, feed, w }
  }
  it('keeps the last figures for an hour, says that they are old, and is fresh again by itself', async () => {
    const { box, feed, w } = hang()
    await vi.advanceTimersByTimeAsync(1000)
    expect([feed.freshness.value, feed.data.live?.length]).toEqual(['fresh', 1]) // though this PC is ten minutes slow
    const failures = [() => Promise.reject(new TypeError('gone')), () => Promise.resolve(new Response('<h1>500</h1>', { status: 500 })), 
      (o: RequestInit) => new Promise<Response>((_, no) => { o.signal!.addEventListener('abort', () => no(new Error('aborted'))) })]
    for (const fails of failures) {
      box.answers = fails
      box.asked = 0
      await vi.advanceTimersByTimeAsync(1_200_000)
      expect([feed.freshness.value, feed.data.live?.length, feed.refused.value]).toEqual(['cut', 1, false])
      expect(feed.age.value).toBeGreaterThan(1_190_000)
      expect(box.asked).toBeGreaterThan(30)
      expect(box.asked).toBeLessThan(150)
    }
    box.answers = () => Promise.resolve(box.snapshot())
    await vi.advanceTimersByTimeAsync(35_000)
    expect(feed.freshness.value).toBe('fresh')
    w.unmount()
  })
  it('takes a new release by itself', async () => {
    const { box, w } = hang()
    const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined)
    await vi.advanceTimersByTimeAsync(20_000)
    expect(reload).not.toHaveBeenCalled()
    box.version = '2'
    await vi.advanceTimersByTimeAsync(20_000)
    expect(reload).toHaveBeenCalled()
    w.unmount()
  })
})

describe('bell', () => {
  it('rings for the two highest levels', () => {
    expect(loudOf([1, 2, 3, 4].map((level) => ({ level }) as WallAlarm), undefined, 0).map((a) => a.level)).toEqual([1, 2])
  })
  it('keeps quiet for as long as somebody said, but for emergencies that come in meanwhile', () => {
    const mute = { since: 100, until: 200, by: '张*' }
    const alarms = [[1, 90], [1, 150], [2, 150]].map(([level, raised_at]) => ({ level, raised_at }) as WallAlarm)
    expect([150, 200].map((now) => loudOf(alarms, mute, now).length)).toEqual([1, 3])
  })
  it('repeats by level, less in a flood', () => {
    expect([repeatAfter(1, 1), repeatAfter(1, 11), repeatAfter(2, 1)]).toEqual([10_000, 60_000, 300_000])
    expect([isFlood(10), isFlood(11)]).toEqual([false, true])
  })
})

describe('an emergency that nobody takes', () => {
  it('names whom to telephone, also when a newer one stands first', () => {
    const alarm = (id: string, at: number, rang_at = 0) =>
      ({ id, level: 1, title: '特急事件', raised_at: 0, call: { name: '张*', at, rang_at } }) as WallAlarm
    const text = (...alarms: WallAlarm[]) => mount(AlarmBanner, { props: { alarms, raised: alarms.length } }).text()
    const later = serverNow.value + 60_000
    expect(text(alarm('a', later))).not.toContain('请电话呼叫')
    expect(text(alarm('b', later), alarm('a', 1))).toMatch(/请电话呼叫 张\* · 另有 1 条/)
    expect(text(alarm('b', later), alarm('a', 1, 2))).toMatch(/请电话呼叫 张\* · 另有 1 条/)
  })
})

describe('words', () => {
  const noon = Date.UTC(2026, 2, 2, 4) // 12:00 in China
  it('give times of the one zone', () => {
    expect(seconds(noon)).toBe('12:00:00')
    expect(when(noon, noon + 3600_000)).toBe('12:00')
    expect(when(noon, noon + 24 * 3600_000)).toBe('03-02 12:00')
  })
  it('say how long', () => {
    expect([5_000, 125_000, 117 * 60_000, 3 * 3600_000, 28 * 3600_000, 48 * 3600_000, 300 * 3600_000].map(span))
      .toEqual(['<1 分', '2 分', '1 小时 57 分', '3 小时', '1 天 4 小时', '2 天', '12 天'])
  })
})
