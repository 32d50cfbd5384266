// The demo county: a line is cut and healed by its buttons, both sides work
// meanwhile, and what they did apart is decided by a person.
import { startCounty } from './boxes.mjs'
import { assert, intercept, until } from './kit.mjs'
import { assertLegible } from './legible.mjs'
import { lineTests } from './night.mjs'
import { proveWatched } from './planted.mjs'

const slow = 90_000 // ms for five boxes to come together on a busy machine

/** removeBox starts from a box whose actions are shown. It needs the name typed, and a second person. */
async function removeBox(admin, name) {
  await admin.getByRole('group', { name }).getByRole('button', { name: '移出县级联网' }).click()
  const dialog = admin.locator('dialog')
  const go = dialog.getByRole('button', { name: '移出县级联网' })
  const sign = async (username, password) => {
    await dialog.getByLabel('用户名').fill(username)
    await dialog.getByLabel('密码').fill(password)
  }
  await sign('sysadmin', 'fengqiao-2026')
  assert(await go.isDisabled(), 'the name was not typed')
  await dialog.getByLabel(`请输入“${name}”确认`).fill(name)
  await go.click()
  await until('nobody is their own second', async () => (await dialog.locator('.error').innerText().catch(() => '')).includes('另一位安全管理员'))
  await sign('secadmin', 'fengqiao-2026')
  await go.click()
  await dialog.waitFor({ state: 'hidden' })
  await admin.getByText('显示已移出的 1 台').waitFor()
}

/** The demo has few boxes. In this snapshot every township has one, a storm has cut off several, and a warning is in force. */
const wholeCountyInAStorm = (snapshot) => ({
  ...snapshot,
  places: snapshot.places.map((p, i) => ({ ...p, reach: i < 4 ? 'silent' : 'live', as_of: snapshot.server_time, phone: '0575-87010000' })),
  warnings: [{ id: 'storm', colour: 'red', title: '暴雨红色预警', until: snapshot.server_time + 3600_000 }],
})

export const startsItsBoxes = true

export default async function ({ data, port, password, context, test }) {
  const { county, diankou: township, zhaojia: near, lines } = await startCounty(data, port)
  const demo = await (await context({ viewport: { width: 1280, height: 1000 } })).newPage()
  await demo.goto(lines)
  const town = demo.locator('.town').nth(1)
  const press = (name) => town.getByRole('button', { name }).click()
  const says = (words) => town.getByText(words).first().waitFor({ timeout: slow })
  const person = async (url, username, path, begin = () => {}) => {
    const c = await context()
    await c.addInitScript(begin)
    const p = await c.newPage()
    await p.goto(url + path)
    await p.fill('input[autocomplete=username]', username)
    await p.fill('input[type=password]', password)
    await p.keyboard.press('Enter')
    await p.waitForSelector('.page')
    return p
  }

  await test('a line is cut, both sides work on, and come together when it is healed', async () => {
    const whole = () => until('nothing is missing', async () => !(await town.getByText('还没有').count()), slow)
    await says('与县中心完全一致')
    await whole() // what the township did before it joined
    await press('切断线路')
    const duty = await person(township, 'duty', '/app')
    await until('the line on top says so', async () => (await duty.locator('.top .line').innerText()).includes('县中心失联'), slow)
    await press('报一件事')
    await says('还没有')
    const [newest] = (await (await duty.request.get(new URL('/api/v1/records?limit=1', duty.url()).href)).json()).items
    await duty.goto(new URL(`/app/r/${newest.id}`, duty.url()).href)
    const badge = (words) => duty.locator('article .tag', { hasText: words }).waitFor({ timeout: slow })
    await badge('本机已存')
    await press('两边同时办一件事')
    await until('both have worked on one matter', async () => {
      const problem = await demo.locator('#problem').innerText()
      assert(!problem, problem)
      return town.getByText('还是旧的').count()
    }, slow)
    await press('恢复线路')
    await badge('县已收') // on the open page, by itself
    await says('与县中心完全一致')
    await whole()
    await until('the line is well again', async () => /县级联网正常/.test(await duty.locator('.top .line').innerText()), slow)
    await duty.context().close()
  })

  await lineTests({ county, here: township, near, person, press, test })

  await test('what came late is decided by a person, and the choice is a step', async () => {
    const duty = await person(county, 'duty', '/app/decisions')
    const card = duty.locator('.decision').first()
    await card.waitFor({ timeout: slow })
    assert((await duty.locator('.place-tabs [aria-current] .num').innerText()) === '1', 'the tab counts it')
    const row = await card.locator('tbody tr', { hasText: '紧急程度' }).innerText()
    assert(/紧急程度\s+\S+\s+紧急\s+\S+/.test(row), `then, theirs, now: ${row}`)
    const record = await card.locator('h2 a').getAttribute('href')
    await card.getByRole('button', { name: '采纳', exact: true }).press('Enter')
    await duty.getByText('没有需要决定的事').waitFor()
    await duty.goto(county + record)
    await duty.locator('article .head .tag').getByText('紧急', { exact: true }).waitFor() // the adopted value
    await duty.context().close()
  })

  await test('sums say whom they lack, and every figure opens its matters', async () => {
    await press('切断线路')
    const officer = await person(county, 'officer', '/app/brief')
    const cutOff = officer.locator('.places tr', { hasText: /店口镇.*失联/s })
    await until('the page names who is cut off', () => cutOff.count(), slow)
    const wall = await person(county, 'duty', '/app')
    await wall.goto(county + '/wall')
    await until('the wall does too', async () => /店口镇 已断网/.test(await wall.locator('.bar.silent').innerText().catch(() => '')), slow)
    await wall.locator('.label', { hasText: /店口.*▲/ }).waitFor()
    if (process.env.PICTURES) await wall.screenshot({ path: `${process.env.PICTURES}/county-wall.png` })
    await wall.keyboard.press('ArrowLeft')
    await wall.locator('[data-page=county]', { hasText: '起断网' }).waitFor()
    if (process.env.PICTURES) await wall.screenshot({ path: `${process.env.PICTURES}/county-lines.png` })
    const away = await person(township, 'sysadmin', '/app/admin/county')
    await until(
      'a township shows what it heard of all',
      async () => (await away.locator('tr.box').allInnerTexts()).filter((r) => /\d+ %/.test(r)).length === 5,
      slow,
    )
    await until(
      'since when the county is away',
      async () => /(刚断开|迟滞)[^]* 起/.test(await away.locator('tr.box', { hasText: '诸暨市' }).innerText()),
      slow,
    )
    assert(!(await away.getByRole('button', { name: /^操作/ }).count()), 'a township acts on the county')
    await away.context().close()
    await assertLegible({ url: county, context }, 'county', { ready: '.bar.silent' })
    await assertLegible({ url: county, context }, 'storm', { ready: '.warnings', change: wholeCountyInAStorm })
    await press('恢复线路')
    await until('all are heard again', async () => !(await cutOff.count()), slow)
    await officer.reload()
    const figure = officer.getByRole('button', { name: /^店口镇 在办/ })
    const open = Number(await figure.innerText())
    await figure.click()
    await officer.locator('dialog[open]').getByText(`共 ${open > 50 ? '50+' : open} 件`).first().waitFor()
    await Promise.all([officer.context().close(), wall.context().close()])
  })

  await test('the county console shows every box, gives a token, and says why it refuses', async () => {
    const admin = await person(county, 'sysadmin', '/app/admin/county')
    await until(
      'all boxes with their disks',
      async () => (await admin.locator('tr.box').allInnerTexts()).filter((r) => /\d+ %/.test(r)).length === 5,
      slow,
    )
    await admin.getByRole('list', { name: '牌头镇' }).getByText('插好卷标为 FENGQIAO 的备份盘').waitFor() // the demo makes no backups
    await admin.getByRole('button', { name: '操作 牌头镇' }).click()
    const [bundle] = await Promise.all([admin.waitForEvent('download'), admin.getByRole('button', { name: '取回诊断包' }).click()])
    assert(/^fengqiao-support-330681\d{3}-.*zip$/.test(bundle.suggestedFilename()), bundle.suggestedFilename())
    assert(!/表决|牵头|县序/.test(await admin.locator('main').innerText()), 'a county with one voter speaks of votes')
    await admin.getByRole('button', { name: '高级' }).click()
    await admin.getByRole('group', { name: '牌头镇' }).getByRole('button', { name: '给表决权' }).click()
    await admin.locator('dialog').getByRole('button', { name: '给表决权' }).click()
    await until('the refusal', async () => (await admin.locator('dialog .error').innerText().catch(() => '')).includes('没有自己的地址'))
    await admin.keyboard.press('Escape')
    await admin.locator('dialog').waitFor({ state: 'hidden' })
    await removeBox(admin, '牌头镇')
    await admin.locator('.organisation input').fill('dkz')
    await admin.locator('.el-select-dropdown__item:visible', { hasText: '店口镇' }).click()
    await admin.getByRole('button', { name: '开出入网码' }).click()
    await admin.locator('.given svg path').waitFor()
    assert((await admin.locator('.given .token').innerText()).length > 40, 'no token')
    await admin.context().close()
  })

  await test('the county sets a gateway once, and a township says which applies', async () => {
    const [admin, local] = [await person(county, 'sysadmin', '/app/admin/gateway'), await person(near, 'sysadmin', '/app/admin/gateway')]
    await admin.getByLabel('通过什么发送').first().selectOption('post')
    await admin.getByLabel('接口地址').fill(`${lines}/no-gateway`)
    await admin.getByRole('button', { name: '保存', exact: true }).click()
    await admin.getByText('全县通用').click()
    await admin.getByText(/已在使用：.*赵家镇/).waitFor({ timeout: slow })
    await local.getByText('现在用的是县里的设置').waitFor({ timeout: slow })
    await local.getByRole('button', { name: '改用本单位的' }).click()
    await local.getByText('现在用的是本单位自己的设置').waitFor()
    await Promise.all([admin.context().close(), local.context().close()])
  })

  await test('200 boxes stand, and any column finds them', async () => {
    const admin = await person(county, 'sysadmin', '/app/admin/health')
    await intercept(admin, '**/api/v1/county', async (route) => {
      const response = await route.fetch()
      const json = await response.json()
      const [pattern] = json.boxes.filter((b) => !b.self && b.vitals && b.standing === 'active')
      json.boxes = Array.from({ length: 200 }, (_, i) => ({
        ...pattern,
        origin: `${i}`.padStart(64, '0'),
        build: `v1.${i}`,
        organisation_name: `乡镇${i}`,
      }))
      await route.fulfill({ response, json })
    })
    await admin.locator('nav a[href="/app/admin/county"]').click()
    await until('all of them stand', async () => (await admin.locator('tr.box').count()) === 200)
    await admin.getByPlaceholder('筛选').fill('v1.77 乡镇')
    await until('one is left', async () => (await admin.locator('tr.box').count()) === 1)
    await admin.context().close()
  })

  await test('a planted exception is noticed on the page of the demo county', () => proveWatched(demo, { vue: false }))
}
