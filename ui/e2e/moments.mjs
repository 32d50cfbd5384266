// A visitor who reads no Chinese follows the five moments of the start page to their screens, without typing a login.
import { accessible } from './accessible.mjs'
import { assert, patience, person, settled, until } from './kit.mjs'
import { cutLabels } from './labels.mjs'
import { look } from './picture.mjs'

export async function momentTests({ lines, county, fengqiao, context, test }) {
  const visitor = await context({ locale: 'en-US' })
  const start = await visitor.newPage()
  await start.goto(lines)
  const [duty, countyDuty] = await Promise.all([person(fengqiao, 'duty'), person(county, 'duty')])

  /** Presses a button of a moment, and returns what the page has reported at the end. */
  async function play(moment, name = /^Play/) {
    const card = start.locator(`#${moment}`)
    await start.bringToFront()
    await card.getByRole('button', { name }).click()
    await card.locator('.waiting').waitFor({ state: 'detached', timeout: 10 * patience })
    const steps = await card.locator('.steps').innerText()
    assert(!(await card.locator('.failed').count()), steps)
    return steps
  }
  /** Follows a link of a moment, checks the screen and closes it. */
  async function see(moment, name, check, lang = 'en') {
    const [screen] = await Promise.all([visitor.waitForEvent('page'), start.locator(`#${moment}`).getByRole('link', { name }).click()])
    await check(screen)
    await screen.locator(`html[lang=${lang}]`).waitFor()
    assert(!/demo=|[?&]q=/.test(screen.url()), `the login or the words stay in ${screen.url()}`)
    await look(screen, `start-${moment}-${name}`)
    const isNews = (text) => /^\p{Script=Han}.* · .* · /u.test(text) // The line of news shortens a matter's own words on purpose.
    const isWall = screen.url().includes('/wall') // It hides whole rows that have no room, so legible.mjs measures it.
    const cut = lang === 'en' && !isWall ? (await screen.evaluate(cutLabels)).filter((text) => !isNews(text)) : []
    assert(!cut.length, `cut off at “${name}”: ${cut.join(' | ')}`)
    await screen.close()
  }
  const responses = async () => (await duty('GET', '/records?kind=incident&open=true')).body.items
  const ringing = async () => (await Promise.all([duty, countyDuty].map((desk) => desk('GET', '/alarms'))))
    .flatMap(({ body }) => body.items).filter((a) => a.state === 'raised' && a.level === 1).length

  await test('start page: a flood warning leads to the evacuation list, and can be played again', async () => {
    const before = await ringing()
    await play('flood')
    assert(/earlier flood is over[^]*\d+ of \d+ people are out/.test(await play('flood')), 'the first flood was not ended')
    assert((await responses()).length === 1, 'two floods run')
    await until('no more alarms ring than before', async () => (await ringing()) <= before)
    await see('flood', 'See the evacuation list', async (screen) => {
      await screen.locator('.evacuation').getByText('溪边低洼区').first().waitFor()
      await settled(screen)
      const { y } = await screen.locator('.evacuation').boundingBox()
      assert(y >= 0 && y < screen.viewportSize().height / 2, `the list begins at ${y}`)
    })
    await see('flood', 'Tick households on the phone', (screen) => screen.getByText('溪边低洼区').first().waitFor())
  })

  await test('start page: a sample call ends the flood, goes to the fitting unit and stands on the wall', async () => {
    const steps = await play('call', /Scooters block a fire exit/)
    assert(steps.includes('the emergency station'), steps)
    assert(!(await responses()).length, 'the flood goes on')
    await see('call', 'See the wall', (screen) => screen.locator('.live li').first().getByText('钟山社区').waitFor())
    await see('call', 'Open the matter', (screen) => screen.getByRole('heading', { name: '电动车堵住消防通道' }).waitFor())
  })

  await test('start page: both sides work while the line is cut, and the county has both versions', async () => {
    await play('line')
    await see('line', 'Decide at the county', (screen) =>
      screen.locator('.decision', { hasText: '县道护栏' }).locator('tbody tr', { hasText: 'Urgent' }).first().waitFor())
    await see('line', 'See the matter registered offline', (screen) => screen.getByRole('heading', { name: '大风刮倒的树' }).waitFor())
  })

  await test('start page: a matter is answered through its link, and the visitor answers the next', async () => {
    assert(/请枫源村办理[^]*\/task#[^]*The bins are emptied/.test(await play('link')), 'the message or the answer is missing')
    await look(start, 'start-link')
    await see('link', 'See the closed matter', async (screen) => {
      await screen.locator('.timeline li', { hasText: '垃圾已清运' }).getByText('By link').waitFor()
      await screen.locator('.head').getByText('Closed').first().waitFor()
    })
    await see('link', 'Answer the link yourself', async (screen) => {
      await screen.getByLabel('Your name').fill('Visitor')
      await screen.locator('button[value=received]').click()
      await screen.getByRole('status').waitFor()
    })
    await see('link', 'Watch it at the desk', (screen) => screen.locator('.timeline').getByText('Visitor').waitFor())
  })

  await test('start page: a name is marked on its scan', async () => {
    await play('scan')
    await see('scan', 'See the name on the scan', async (screen) => {
      await screen.locator('dialog mark', { hasText: '贾荣康' }).first().waitFor()
      await screen.locator('dialog polygon').first().waitFor()
    })
    await accessible(start, 'the start page')
  })

  await test('start page: a chosen language stays, and goes along to the results of a sample query', async () => {
    await start.getByRole('button', { name: '中文' }).click()
    await start.locator('#line').getByText('线路已恢复').waitFor()
    await start.reload()
    assert(/找到 [1-9]/.test(await play('scan', '楼上漏水')), 'the query finds nothing')
    await see('scan', '看搜索结果', (screen) => screen.locator('mark', { hasText: '漏水' }).first().waitFor(), 'zh-CN')
  })
  await visitor.close()
}
