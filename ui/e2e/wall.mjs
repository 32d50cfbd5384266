// The wall as it hangs: a display of its own right, nobody signed in.
import axe from 'axe-core'
import { today } from './clock.mjs'
import { acknowledgeAll, assert, person, timePasses, until } from './kit.mjs'
import { groundTests } from './ground.mjs'
import { assertLegible, assertWarningsShown, blockSound, seamless } from './legible.mjs'
import { picture } from './picture.mjs'
import { roomTests } from './room.mjs'
import { warning } from './weather.mjs'

const township = '330681109'
const village = '330681109290' // 枫源村

/** Brings a weather warning, red readings of both gauges, and a response with its head count. */
async function flood(url, admin, duty) {
  const { key } = (await admin('POST', '/systems', { name: '防汛平台', may: ['alarms'], pace: 600, until: today(30) })).body
  for (const [path, type, body] of [
    ['warnings', 'xml', warning],
    ['alarms', 'json', JSON.stringify({ device: 'DEMO-SW-1', value: 13.8 })],
    ['alarms', 'json', JSON.stringify({ device: 'DEMO-YL-1', value: 82 })],
  ]) {
    const headers = { Authorization: `Bearer ${key}`, 'Content-Type': `application/${type}` }
    const sent = await fetch(`${url}/api/v1/door/${path}`, { method: 'POST', headers, body })
    assert(sent.ok, await sent.text())
  }
  const response = await duty('POST', '/records', { kind: 'incident', fields: {
    title: '枫桥江水位超过保证水位，低洼处进水', plan: 'flood', level: '2', village, content: '三户被困', moved: 126, trapped: 7, injured: 1,
    'tasks/0/task': '转移危险区人员，逐户核对', 'tasks/0/who': '村', 'tasks/0/units': [village], 'tasks/0/due_at': Date.now() + 3600_000,
  } })
  assert(response.status < 300, JSON.stringify(response.body))
  const shown = await duty('POST', `/records/${response.body.id}/steps/on_wall`, {})
  assert(shown.status < 300, JSON.stringify(shown.body))
}

export default async function ({ url, password, context, test, box }) {
  const duty = await person(url, 'duty')
  const admin = await person(url, 'sysadmin')
  const wall = await (await context({ viewport: { width: 1920, height: 1080 } })).newPage()
  const { layouts } = (await admin('GET', '/wall/layouts')).body
  const shown = () => wall.evaluate(() => document.body.innerText)

  const report = (fields) => duty('POST', '/records', { kind: 'event', fields: { type: '01', village, ...fields } })
  const acknowledge = () => acknowledgeAll(duty)

  await test('every page is legible at every size, in both languages', async () => {
    await assertLegible({ url, context }, 'township', { ready: '.label' })
  })

  await test('so are the pages for visitors, with a welcome line', async () => {
    await duty('PUT', '/wall/title', { welcome: '热烈欢迎各位领导莅临指导' })
    await assertLegible({ url, context }, 'visitors', { ready: '.example', layout: 'visitor', pages: 3 })
    await duty('PUT', '/wall/title', {})
  })

  await test('visitors see the township and its results, and nothing of deadlines or stages', async () => {
    const hall = await context({ viewport: { width: 1600, height: 900 } })
    await hall.addCookies(duty.cookies)
    const page = await hall.newPage()
    await page.goto(`${url}/wall?layout=visitor`)
    await page.locator('h1', { hasText: '枫桥镇综治中心' }).click()
    await page.locator('.example').waitFor()
    const first = await page.locator('.page').innerText()
    for (const words of ['村（社区）', '常住人口', '受理事项', '村级办结占比', '调解成功率', '协议金额', '满意率', '典型案例']) {
      assert(first.includes(words), `the first page lacks ${words}`)
    }
    await picture(page, 'wall')
    for (const next of ['mediation', 'week', 'profile']) {
      await page.keyboard.press('ArrowRight')
      const text = await page.locator(`[data-page=${next}]`).innerText()
      assert(!/超期|待受理|待签收|亮牌/.test(text), text)
    }
    await hall.close()
  })

  await test('the newest events of the demo have different topics', async () => {
    const room = await context({ viewport: { width: 1600, height: 900 } })
    await room.addCookies(duty.cookies)
    const page = await room.newPage()
    await page.goto(`${url}/wall`)
    await page.locator('h1').click() // This allows sound, and holds the page.
    await page.locator('.hours li.now').waitFor()
    const topics = (await page.locator('.live li b').allInnerTexts()).slice(0, 7)
    assert(new Set(topics).size >= 4, topics.join())
    await room.close()
  })

  await test('a display shows the wall by its own right, and no longer when it is taken away', async () => {
    await wall.goto(`${url}/wall`)
    await wall.locator('.waiting .code').waitFor()
    const extra = (await admin('POST', '/displays', { name: '会议室' })).body
    const display = (await admin('POST', '/displays', { name: '大厅' })).body
    await wall.goto(url + extra.url)
    await wall.waitForSelector('.figures')
    await admin('DELETE', `/displays/${extra.id}`)
    await report({ title: '触发刷新' })
    await wall.locator('.waiting .code').waitFor() // with the next snapshot, where its line did not stand yet
    assert(!(await wall.locator('.figures').count()), 'figures stay on a display without a right')
    await wall.goto(url + display.url)
    await wall.waitForSelector('.figures')
    const beat = await until('the wall reports itself', async () =>
      (await duty('GET', '/health')).body.walls.find((w) => w.name.startsWith('大厅')),
    )
    assert(beat.layout === 'normal' && ['on', 'blocked'].includes(beat.audio), JSON.stringify(beat))
    // 1920×1080 at 125 %
    const scaled = await (await context({ viewport: { width: 1536, height: 864 }, deviceScaleFactor: 1.25 })).newPage()
    await scaled.addInitScript(blockSound)
    await scaled.goto(url + display.url)
    await scaled.waitForSelector('.map .area')
    assert(await scaled.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'at 125 % the wall runs over')
    await scaled.getByText('声音未启用').waitFor()
    await until('the box names a wall that cannot be heard', async () =>
      (await duty('GET', '/health')).body.checks.some((c) => !c.ok && /不能发声：(.+、)?大厅/.test(c.text)),
    )
    await assertWarningsShown(scaled)
    await scaled.context().close()
  })

  await roomTests({ url, password, context, test })
  await groundTests({ url, context, test })

  await test('layouts are a document: a wrong one is refused with a sentence, a right one shows at once', async () => {
    const own = (await duty('GET', '/wall/layouts')).body
    assert((await duty('PUT', '/wall/layouts', own)).status === 403, 'a duty officer changes the layouts')
    const wrong = structuredClone(own)
    wrong.layouts[3].pages[0].panels.push('duty')
    const refused = await admin('PUT', '/wall/layouts', wrong)
    assert(refused.status === 422 && JSON.stringify(refused.body).includes('参观布局不显示'), JSON.stringify(refused.body))
    own.layouts[0].pages = [own.layouts[0].pages[1]]
    const changed = await admin('PUT', '/wall/layouts', own)
    assert(changed.body.version === own.version + 1, JSON.stringify(changed.body))
    await wall.locator('.top', { hasText: '调解案件' }).waitFor()
    await wall.keyboard.press('ArrowRight') // The next layout must begin with its first page wherever this one stands.
    await admin('PUT', '/wall/layouts', {
      ...changed.body,
      layouts: changed.body.layouts
        .map((l) => ({ ...l, pages: [{ id: 'overview', panels: ['map', 'figures', 'hours', 'live', 'duty'] }], seconds: 3600 }))
        .map((l) => (l.id === 'visitor' ? { ...l, pages: own.layouts[3].pages } : l)),
    })
    await wall.locator('.top', { hasText: '此刻' }).waitFor() // which stays from here on
  })

  await test('an event comes to the wall by itself, without text or names', async () => {
    await wall.reload() // on its first page, which a touch holds
    await wall.waitForSelector('.figures')
    await wall.evaluate(() => window.dispatchEvent(new Event('pointerdown')))
    const before = Number(await wall.locator('.figures b').first().innerText())
    await report({ title: '古樟树枝条折断', urgency: 'urgent', 'people/0/name': '王小明', 'people/0/phone': '13800001234' })
    await until('the figure of today', async () => Number(await wall.locator('.figures b').first().innerText()) > before)
    const first = await wall.locator('.live li').first().innerText()
    assert(first.includes('枫源村') && first.includes('紧急') && first.includes('树木绿化'), `the newest line says ${first}`)
    const text = await shown()
    for (const personal of ['古樟', '王', '13800', '138 0', '138*', '周晓雯', '蒋海峰', '方国栋']) {
      assert(!text.includes(personal), `${personal} stands on the wall`)
    }
    assert(/[周蒋]\*/.test(await wall.locator('.duty').innerText()), 'who is on duty is not masked')
    await until('the hour has its column', () => wall.locator('.hours .now i').evaluate((i) => i.offsetHeight > 5))
  })

  await test('a stretched wall has more panels, and the wall is accessible', async () => {
    const { items } = (await admin('GET', '/displays')).body
    const display = items.find((d) => d.name === '大厅')
    await admin('PUT', `/displays/${display.id}`, { name: '大厅', geometry: { ...seamless, wide_pm: 2000 } })
    await until('more columns on a wall that shows the picture twice as wide', () =>
      wall.evaluate(
        () =>
          document.querySelectorAll('.column').length === 5 &&
          Math.abs(document.querySelector('.wall').getBoundingClientRect().width - innerWidth) < 2,
      ),
    )
    await admin('PUT', `/displays/${display.id}`, { name: '大厅', geometry: seamless })
    await until('the usual ones again', async () => await wall.locator('.column').count() === 3)
    await wall.evaluate(axe.source)
    const found = await wall.evaluate(() => window.axe.run(document, { runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa'] }))
    assert(!found.violations.length, found.violations.map((v) => `${v.id}: ${v.nodes[0].html}`).join(' '))
  })

  await test('a wall on which nothing happens stands still but for its clock', async () => {
    await acknowledge()
    await until('the wall is calm', async () => !(await wall.locator('.alarm').count()))
    await wall.emulateMedia({ reducedMotion: 'no-preference' }) // Reduced motion would hide what moves.
    const look = () => wall.screenshot({ mask: [wall.locator('.clock')] })
    await until('the same picture three seconds later', async () => {
      const before = await look()
      await timePasses(3000)
      return before.equals(await look())
    })
    assert(!(await wall.evaluate(() => document.getAnimations().length)), 'something moves')
    await wall.emulateMedia({ reducedMotion: 'reduce' })
  })

  await test('an emergency rings until the console acknowledges it', async () => {
    await report({ title: '仓库冒烟', urgency: 'emergency' })
    await until('the alarm', async () => /特急.*枫源村/s.test(await wall.locator('.alarm').innerText().catch(() => '')))
    await wall.locator('.incident li').first().waitFor() // it takes the page
    assert(!(await shown()).includes('冒烟'), 'free text stands in the alarm')
    await wall.setViewportSize({ width: 1080, height: 1920 })
    const [needs, has] = await wall.locator('.alarm .place').evaluate((p) => [p.scrollWidth, p.clientWidth])
    assert(needs <= has, `on a tall screen the place needs ${needs} pixels and has ${has}`)
    await wall.setViewportSize({ width: 1920, height: 1080 })
    await wall.mouse.click(960, 700) // a touch allows sound
    await until('the sound', async () => (await wall.locator('.wall').getAttribute('data-sound')) === 'ringing')
    assert(!(await wall.getByText('声音未启用').count()), 'sound is still said to be off')
    const hall = async () => (await duty('GET', '/displays')).body.items.find((d) => d.name === '大厅')
    const display = await hall()
    await duty('PUT', `/displays/${display.id}/mute`, { minutes: 30 })
    await wall.getByText(/已静音 29:\d\d（周\*/).waitFor()
    await until('no sound', async () => (await wall.locator('.wall').getAttribute('data-sound')) === 'on')
    assert(await wall.locator('.alarm').count(), 'muting acknowledged it')
    await report({ title: '又一处冒烟', urgency: 'emergency' })
    await until('a new emergency is heard all the same', async () => (await wall.locator('.wall').getAttribute('data-sound')) === 'ringing')
    await duty('PUT', `/displays/${display.id}/mute`, { minutes: 0 })
    const { tried } = (await duty('POST', `/displays/${display.id}/sound`)).body
    await until('the wall answers that it can be heard', async () => {
      const { wall } = await hall()
      return wall?.tried === tried && wall.audio === 'on'
    })
    const desk = await (await context()).newPage()
    await desk.goto(`${url}/app`)
    await desk.fill('input[autocomplete=username]', 'duty')
    await desk.fill('input[type=password]', password)
    await desk.keyboard.press('Enter')
    await desk.locator('.bell .more').click() // the line holds the gravest alone
    for (let left = 2; left; left--) {
      await desk.getByRole('button', { name: '确认', exact: true }).first().click()
      await until('one less', async () => await desk.getByRole('button', { name: '确认', exact: true }).count() < left)
    }
    await until('the wall is calm again', async () => !(await wall.locator('.alarm').count()))
    assert(await wall.locator('.wall').getAttribute('data-sound') === 'on', 'it still rings')
    assert(await wall.getByText('处置中告警').count(), 'what is being handled is not counted')
    await desk.context().close()
  })

  await test('outlines of a GeoJSON file change the map; a wrong file is refused with a sentence', async () => {
    const map = () => wall.locator('.map').getAttribute('data-map')
    const borderless = async () => ['tiles', 'positions'].includes(await map()) // The emergency may still hold its page.
    assert(await borderless(), 'the map begins with borders')
    const villages = (await admin('GET', '/organisations')).body.items.filter(
      (o) => o.level === 'village' && o.parent === township && o.lng,
    )
    const square = (o, side = 0.01) =>
      [
        [-1, -1],
        [1, -1],
        [1, 1],
        [-1, 1],
        [-1, -1],
      ].map(([x, y]) => [o.lng / 1e6 + x * side, o.lat / 1e6 + y * side])
    const file = (type, f) =>
      JSON.stringify({
        type: 'FeatureCollection',
        features: villages.map((o) => ({
          type: 'Feature',
          properties: { name: o.name, contact: '李四 13900001111' },
          geometry: { type, coordinates: f(o) },
        })),
      })
    const wrong = await admin(
      'POST',
      '/outlines',
      file('Point', (o) => [o.lng / 1e6, o.lat / 1e6]),
      'application/geo+json',
    )
    assert(wrong.status === 422 && JSON.stringify(wrong.body).includes('只接受面'), `points are taken: ${JSON.stringify(wrong.body)}`)
    const taken = await admin('POST', '/outlines', file('Polygon', (o) => [square(o)]), 'application/geo+json')
    assert(taken.status === 200 && taken.body.areas === villages.length && taken.body.missing.length === 0, JSON.stringify(taken.body))
    await until('the outlines', async () => (await map()) === 'outlines')
    assert(
      !JSON.stringify(await wall.evaluate(() => fetch('/api/v1/wall/outlines').then((r) => r.json()))).includes('李四'),
      'properties of the file reach the wall',
    )
    await admin('POST', '/organisations', { name: '无界村', level: 'village', parent: township })
    await wall.locator('.map .tile', { hasText: '无界' }).waitFor() // It has neither outline nor position.
    assert(await wall.locator('.map .area').count() === villages.length + 1, 'a village is missing from the map')
    assert((await admin('DELETE', '/outlines')).status === 204, 'not removed')
    await until('no borders again', borderless)
  })

  await test('figures turn grey when the box hangs, and live again when it answers', async () => {
    const page = await wall.context().newPage()
    await page.clock.install({ time: Date.now() - 600_000 }) // the PC's clock is ten minutes slow
    await page.addInitScript(() => { delete window.SharedWorker }) // a line of its own, under this clock too
    await page.goto(`${url}/wall`)
    await page.waitForSelector('.figures')
    await until('the wall shows the time of the box', async () => {
      const clock = (await page.locator('.hands').getAttribute('datetime')).split(':').reduce((sum, n) => sum * 60 + Number(n), 0)
      return (Math.floor(Date.now() / 1000 + 8 * 3600) - clock + 86_400) % 86_400 < 5
    })
    box.freeze(true)
    try {
      await page.clock.runFor(35_000)
      await page.locator('.bar.lag').waitFor()
      assert(!(await page.locator('.panel.stale').count()), 'grey after half a minute')
      await page.clock.runFor(40_000)
      await page.locator('.bar.cut').waitFor()
      assert(/断开 自 \d\d:\d\d:\d\d/.test(await page.locator('.bar.cut').innerText()), 'it does not say since when')
      assert(await page.locator('.panel.stale').count() === await page.locator('.panel').count(), 'a panel is not grey')
    } finally {
      box.freeze(false)
    }
    const fresh = () => until('fresh figures', async () => {
      await page.clock.runFor(1000)
      return !(await page.locator('.bar, .panel.stale').count())
    })
    await fresh()
    const before = await page.locator('.figures b').allInnerTexts()
    await page.route('**/api/v1/**', (r) => r.fulfill({ status: 500, contentType: 'text/html', body: '<h1>500</h1>' }))
    await until('what fails is said', async () => {
      await page.clock.runFor(5000)
      return page.locator('.bar.cut').count()
    })
    assert((await page.locator('.figures b').allInnerTexts()).join() === before.join(), 'an error changed a figure')
    await page.unroute('**/api/v1/**')
    await fresh()
    await page.close()
  })

  await test('the wall outlives a restart untouched', async () => {
    await wall.reload()
    await wall.waitForSelector('.figures')
    await wall.evaluate(() => { window.untouched = true })
    await box.kill()
    await wall.getByText('正在重连').waitFor()
    assert(await wall.locator('.figures b').count() === 3, 'the last figures are gone')
    await box.start()
    await wall.getByText('● 实时').waitFor()
    const before = Number(await wall.locator('.figures b').first().innerText())
    await report({ title: '重启后的事' })
    await until('news after the restart', async () => Number(await wall.locator('.figures b').first().innerText()) > before)
    assert(await wall.evaluate(() => window.untouched), 'the page was loaded again')
  })
  await wall.context().close()

  await test('every page is legible in a flood, while its alarms ring and afterwards', async () => {
    await admin('PUT', '/wall/layouts', { ...(await admin('GET', '/wall/layouts')).body, layouts })
    await flood(url, admin, duty)
    await until('both gauges warn', async () =>
      (await duty('GET', '/wall/snapshot')).body.outlook?.marks.filter((m) => m.warns).length === 2)
    await assertLegible({ url, context }, 'alarm', { ready: '.alarm.l1', alarms: 2, ringing: true })
    await acknowledge()
    await assertLegible({ url, context }, 'flood', { ready: '.warnings', alarms: 2 })
  })
}
