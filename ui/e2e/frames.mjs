// How smoothly screens are drawn and how fast they open on weak PCs.
import { groundAround } from './ground.mjs'
import { until } from './kit.mjs'
import { openPage, openWall, rewriteSnapshot } from './screen.mjs'

const runs = Number(process.env.RUNS ?? 3)
const at = (list, p) => [...list].sort((a, b) => a - b)[Math.min(list.length - 1, Math.floor(list.length * p))]
const median = (list) => at(list, 0.5)

/** watchFrames counts the frames of some seconds in a page, and what held
 *  them up. act runs meanwhile, in the page, with every frame. */
const watchFrames = (page, seconds, act) => page.evaluate(async ({ ms, body }) => {
  const act = body && new Function('ms', body)
  const long = []
  new PerformanceObserver((l) => long.push(...l.getEntries().map((e) => e.duration))).observe({ type: 'longtask' })
  const gaps = []
  const began = performance.now()
  for (let last = began, now = began; now < began + ms; last = now) {
    now = await new Promise(requestAnimationFrame)
    gaps.push(now - last)
    act?.(now - began)
  }
  return { gaps, long, seconds: (performance.now() - began) / 1000 }
}, { ms: seconds * 1000, body: act })
function tell({ gaps, long, seconds }) {
  const found = { fps: gaps.length / seconds, p95: at(gaps, 0.95), long: long.length / seconds, longest: Math.max(0, ...long) }
  return {
    ...found,
    text:
      `${found.fps.toFixed(0)} fps, p95 ${found.p95.toFixed(0)} ms, ` +
      `${found.long.toFixed(1)} long tasks/s, longest ${found.longest.toFixed(0)} ms`,
  }
}

/** reference is what this machine draws now of a page that costs the same
 *  everywhere: 500 circles on a canvas in every frame. */
async function reference(browser, size) {
  const page = await browser.newPage({ viewport: size, locale: 'zh-CN' })
  await page.setContent('<style>body{margin:0}</style><canvas></canvas>')
  await page.evaluate(() => Object.assign(document.querySelector('canvas'), { width: innerWidth, height: innerHeight }))
  const found = tell(await watchFrames(page, 4, `
    const canvas = document.querySelector('canvas'), c = canvas.getContext('2d')
    c.clearRect(0, 0, canvas.width, canvas.height)
    for (let i = 0; i < 500; i++) { c.beginPath(); c.arc((i * 97 + ms / 9) % canvas.width, (i * 61) % canvas.height, 9, 0, 7); c.fill() }`))
  await page.close()
  return found
}

const points = 5000
const moved = 50 // that change with every snapshot
/** withPoints fills the map with far more than a box ever sends. */
function withPoints(villages) {
  const live = Array.from({ length: points }, (_, i) => ({ id: `p${i}`, at: 1, tone: 'active', urgency: i % 50 ? 'normal' : 'urgent' }))
  const place = (e) => {
    const v = villages[Math.floor(Math.random() * villages.length)]
    const near = (degrees) => degrees + Math.round((Math.random() - 0.5) * 2e4)
    Object.assign(e, { village: v.code, lng: near(v.lng), lat: near(v.lat) })
  }
  live.forEach(place)
  return (s) => {
    for (let i = 0; i < moved; i++) place(live[Math.floor(Math.random() * points)])
    s.live = live
    s.screen.seconds = 3600
    for (const p of s.screen.pages) p.panels = p.panels.filter((n) => n !== 'live') // a list of them all is no screen's task
  }
}

export async function wall({ launch, url, duty, admin, report }) {
  const villages = (await admin('GET', '/organisations')).body.items.filter((o) => o.level === 'village' && o.lng)
  const square = (o) =>
    [
      [-1, -1],
      [1, -1],
      [1, 1],
      [-1, 1],
      [-1, -1],
    ].map(([x, y]) => [(o.lng + x * 1e4) / 1e6, (o.lat + y * 1e4) / 1e6])
  const browser = await launch()
  const at = { browser, url, duty, villages, report }
  await frames('tiles', at)
  const painter = await browser.newPage({ viewport: { width: 256, height: 256 } })
  await admin.fetch('/basemap', { method: 'PUT', body: await groundAround(painter, villages[0]) })
  await painter.close()
  await frames('based', at)
  await admin('DELETE', '/basemap')
  const taken = await admin(
    'POST',
    '/outlines',
    JSON.stringify({
      type: 'FeatureCollection',
      features: villages.map((o) => ({
        type: 'Feature',
        properties: { name: o.name },
        geometry: { type: 'Polygon', coordinates: [square(o)] },
      })),
    }),
    'application/geo+json',
  )
  if (taken.status !== 200) throw new Error(JSON.stringify(taken.body))
  await frames('outlines', at)
  await browser.close()
}

async function frames(map, { browser, url, duty, villages, report }) {
  for (const [width, height, fps, p95] of [[1920, 1080, 30, 50], [7680, 2160, 15, 100]]) {
    const usual = await reference(browser, { width, height })
    const page = await openWall(browser, url, { width, height, prepare: (p) => rewriteSnapshot(p, withPoints(villages)) })
    await page.waitForSelector(`[data-map=${map}] .mark`)
    const busy = setInterval(
      () => duty('POST', '/records', { kind: 'event', fields: { title: '测量（虚构）', type: '01', village: duty.village, scale: '01' } }),
      1000,
    )
    const found = tell(await watchFrames(page, 10))
    clearInterval(busy)
    if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/wall-${map}-${width}.png` })
    await page.context().close()
    report(
      `wall ${width}×${height}, ${map}, ${points} points, ${moved} of them moved every second`,
      `≥ ${fps} fps, p95 ≤ ${p95} ms, long tasks ≤ 2/s and ≤ 200 ms`,
      `${found.text}; reference ${usual.fps.toFixed(0)} fps, ratio ${(found.fps / usual.fps).toFixed(2)}`,
      found.fps >= fps && found.p95 <= p95 && found.long <= 2 && found.longest <= 200,
    )
  }
}

/** opened gives the times of a page that opens on a slower PC with nothing in
 *  its cache: first and largest paint, blocking time until it is quiet. */
async function opened(browser, url, slower, path, ready) {
  const page = await openPage(browser, url, path, {
    prepare: async (p) => {
      await p.addInitScript(() => {
        window.seen = { paint: 0, largest: 0, long: [] }
        const watch = (type, f) =>
          new PerformanceObserver((l) => l.getEntries().forEach(f)).observe({ type, buffered: true })
        watch('paint', (e) => {
          if (e.name === 'first-contentful-paint') window.seen.paint = e.startTime
        })
        watch('largest-contentful-paint', (e) => {
          window.seen.largest = e.startTime
        })
        watch('longtask', (e) => window.seen.long.push([e.startTime, e.duration]))
      })
      await (await p.context().newCDPSession(p)).send('Emulation.setCPUThrottlingRate', { rate: slower })
    },
  })
  await page.waitForSelector(ready)
  const stands = await page.evaluate(() => performance.now())
  await page.waitForTimeout(2000)
  const seen = await page.evaluate(() => window.seen)
  const blocked = seen.long.filter(([from]) => from > seen.paint).reduce((sum, [, ms]) => sum + ms - 50, 0)
  return { page, stands, paint: seen.paint, largest: seen.largest, blocked }
}
/** built is how long this machine takes now, as slow as asked, to build and
 *  draw a table that costs the same everywhere. */
async function built(browser, slower) {
  const page = await browser.newPage()
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: slower })
  const took = await page.evaluate(async () => {
    const began = performance.now()
    document.body.innerHTML = `<table>${'<tr><td>1<td>2<td>3<td>4<td>5'.repeat(2000)}</table>`
    await new Promise((r) => requestAnimationFrame(() => requestAnimationFrame(r)))
    return performance.now() - began
  })
  await page.close()
  return took
}
const ms = (list) => `${Math.round(median(list))} ms`

export async function leader({ launch, url, report }) {
  const browser = await launch()
  for (const path of ['/app/brief', '/m#brief']) {
    const largest = []
    for (let i = 0; i < 3; i++) {
      const seen = await opened(browser, url, 4, path, '.brief .summary')
      largest.push(seen.largest)
      await seen.page.context().close()
    }
    report(`${path}, CPU ×4: LCP`, '≤ 2.5 s', `${ms(largest)}; reference ${ms([await built(browser, 4)])}`, median(largest) <= 2500)
  }
  await browser.close()
}

export async function desk({ launch, url, report }) {
  const browser = await launch()
  for (const slower of [1, 4, 6]) {
    const all = []
    const usual = []
    for (let i = 0; i < runs; i++) {
      usual.push(await built(browser, slower))
      const found = await opened(browser, url, slower, '/app', '.inbox a.name')
      await found.page.context().close()
      all.push(found)
    }
    const of = (name) => all.map((f) => f[name])
    const [largest, blocked] = [median(of('largest')), median(of('blocked'))]
    const [target, ok] = {
      1: ['none', true],
      4: ['LCP ≤ 2.5 s, TBT ≤ 1.0 s', largest <= 2500 && blocked <= 1000],
      6: ['LCP ≤ 4 s', largest <= 4000],
    }[slower]
    report(
      `workbench opens, CPU ×${slower}`,
      target,
      `FCP ${ms(of('paint'))}, LCP ${ms(of('largest'))}, TBT ${ms(of('blocked'))}; ` +
        `reference ${ms(usual)}, ratio ${(largest / median(usual)).toFixed(1)}`,
      ok,
    )
  }
  for (const [slower, most] of [[1, 3000], [6, 8000]]) {
    const found = await opened(browser, url, slower, '/wall', '.map .area')
    await found.page.context().close()
    report(`wall: cold page → map stands, CPU ×${slower}`, `≤ ${most / 1000} s`, ms([found.stands]), found.stands <= most)
  }
  await browser.close()
}

const rows = 10_000
export async function list({ launch, url, duty, report }) {
  const table = ['事件名称,事件大类,发生时间,反映人,反映人电话,状态', ...Array.from({ length: rows }, (_, i) =>
    `路灯不亮 ${i},民生服务,2019-03-01 09:00,张建国,138${String(i).padStart(8, '0')},已结案`)].join('\n')
  const { id, columns } = (await duty('POST', '/imports?kind=event&name=old.csv', table, 'application/octet-stream')).body
  const mapped = await duty('PUT', `/imports/${id}/mapping`, { columns: Object.fromEntries(columns.map((c) => [c.header, c.field])) })
  if (mapped.status !== 200) throw new Error(JSON.stringify(mapped.body))
  const settled = () => until('the import', async () => {
    const job = (await duty('GET', `/imports/${id}`)).body
    if (job.error_count) throw new Error(JSON.stringify(job.errors[0]))
    return job.state !== 'running'
  }, 600_000)
  await settled()
  await duty('POST', `/imports/${id}/commit`)
  await settled()

  const browser = await launch()
  const usual = await reference(browser, { width: 1920, height: 1080 })
  const page = await openPage(browser, url, '/app')
  await page.goto(`${url}/app/records?year=2019`)
  await page.getByText(`共 ${rows.toLocaleString('en')} 件`).waitFor({ timeout: 120_000 })
  const scroll = 'const e = document.querySelector(".fill-rest"); e.scrollTop = e.scrollHeight / 2 + 3000 * Math.sin(ms / 700)'
  const found = tell(await watchFrames(page, 8, scroll))
  const kept = await page.locator('.matters tbody tr').count()
  const began = Date.now()
  await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), page.getByRole('button', { name: '导出 Excel' }).click()])
  const seconds = (Date.now() - began) / 1000
  await browser.close()
  report(
    `list of ${rows} rows, scrolled through`,
    '≥ 30 fps, not all drawn',
    `${found.text}, ${kept} rows drawn; reference ${usual.fps.toFixed(0)} fps`,
    found.fps >= 30 && kept < rows / 10,
  )
  report(`${rows} rows to Excel`, '≤ 5 s', `${seconds.toFixed(1)} s`, seconds <= 5)
}
