// Finding one's way: the menu of every demo login, the search box, the directory, old addresses, and the frame at 200 %.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { bin, startBox } from './boxes.mjs'
import { assert, settled, until } from './kit.mjs'
import { look, picture } from './picture.mjs'
import { enrol } from './signin.mjs'

const desk = '工作台 事项 值班应急 巡查排查 通讯录和台账 统计考核'
const leader = '简报 待我审批 事项 值班应急 统计考核 通讯录和台账'
const village = '工作台 本村事项 巡查排查 通讯录和台账 考核奖补'
const station = '工作台 本单位事项 巡查排查 通讯录和台账 本单位考核'
const menus = {
  duty: desk, duty2: desk, leader, mayor: leader, grid: village, village, station, police: station, safety: station, judge: station,
  mediator: '工作台 调解案件 案例资料 通讯录 我的补贴',
  justice: '工作台 调解案件 案例资料 巡查排查 通讯录和台账 统计考核',
  petition: '工作台 信访事项 通讯录 统计考核',
  sysadmin: '运行状态 组织机构 业务设置 系统对接 大屏 县级联网 数据和备份',
  secadmin: '人员账号 角色权限 登录方式 运行状态',
  auditor: '审计日志 运行状态',
}
/** Logins with the same menu as an earlier one, whose pages are not opened again. */
const alike = ['duty2', 'mayor', 'police', 'safety', 'judge']
/** The addresses of earlier releases that a duty officer may have bookmarked, and where those that moved lead. */
const oldAddresses = [
  '/new', '/new/mediation', '/decisions', '/records', '/duty', '/duty/now', '/duty/timeline', '/import', '/registers', '/callouts',
  '/rounds', '/window', '/systems', '/reports', '/assessment', '/rewards', '/account',
  '/admin/displays', '/admin/county', '/admin/health', ['/search?kind=event', '/records?kind=event'], ['/map', '/records?show=map'],
  ['/leader', '/brief'], ['/overview', '/brief'], ['/analysis', '/brief'],
]

const go = (p, to) => p.evaluate((path) => document.getElementById('app').__vue_app__.config.globalProperties.$router.push(path), to)
const address = (p) => p.url().replace(/^.*?\/app/, '') || '/'
const arrives = (p, to) => until(`${to}, not ${address(p)}`, () => address(p) === to)
const hrefs = (p, links) => p.$$eval(links, (all) => all.map((a) => a.getAttribute('href')))

/** Opens every tab of every place. Each has a heading and a link to the manual, and the server refuses none of its requests. */
async function openEveryTab(p, user) {
  const refused = []
  p.on('response', (r) => r.status() === 403 && refused.push(`${address(p)}: ${r.url()}`))
  async function open(links, href) {
    await p.locator(`${links}[href="${href}"]`).first().click()
    await arrives(p, href.replace('/app', '') || '/')
    await p.waitForSelector('#page h1')
    await settled(p)
    await until(`${user} has ${href} loaded`, async () => !(await p.locator('#page [aria-busy=true]').count()))
    assert(await p.locator('#page a.about[href^="/manual/zh-CN/"]').count(), `${href} has no link to the manual`)
  }
  async function openPlace(place) {
    await open('.side a', place)
    for (const tab of (await hrefs(p, '.place-tabs a')).slice(1)) await open('.place-tabs a', tab)
  }
  for (const place of await hrefs(p, '.side a.place, .side .foot a:not(.view)')) await openPlace(place)
  for (const place of await hrefs(p, '.side .foot a.view')) await openPlace(place) // Administration unfolds under the settings.
  assert(!refused.length, `${user} is offered what the server refuses: ${refused.join(', ')}`)
}

/** Founds a box whose sole administrator also works the desk, and signs that person in. */
async function foundAlone(p, box, url) {
  const admin = { role: 'sole_admin', desk: true, username: 'zhuren', name: '主任', password: 'correct-horse-9' }
  const [, code] = await until('the setup code', () => /setup code: (\S+)/.exec(box.output()))
  const founded = await p.request.post(`${url}/api/v1/setup`, {
    headers: { 'Idempotency-Key': 'found-the-township' },
    data: { code, organisation: '330681109', name: '枫桥镇', time_checked: true, admins: [admin] },
  })
  assert(founded.ok(), await founded.text())
  await p.goto(`${url}/app/workbench`)
  await p.getByLabel('用户名').fill(admin.username)
  await p.getByLabel('密码', { exact: true }).fill(admin.password)
  await p.keyboard.press('Enter')
  await enrol(p, 'sole')
  await p.waitForSelector('#page h1')
  await settled(p)
}

export default async function ({ root, port, context, signIn, test, logins }) {
  const open = async (user, path = '/app') => {
    const p = await signIn(await context({ viewport: { width: 1366, height: 768 } }), user, path)
    await p.waitForSelector('#page h1')
    return p
  }

  await test('every demo login has its own menu of at most seven places, and every tab opens', async () => {
    assert(logins.length === Object.keys(menus).length, `the demo has ${logins.length} logins`)
    for (const [user, wanted] of Object.entries(menus)) {
      const p = await open(user)
      const places = await p.locator('nav a.place .grow').allInnerTexts()
      assert(places.length <= 7 && places.join(' ') === wanted, `${user}: ${places.join(' ')}`)
      assert((await p.locator('nav a.current .grow').innerText()) === places[0], `${user} does not start at ${places[0]}`)
      if (!alike.includes(user)) await openEveryTab(p, user)
      await p.context().close()
    }
  })

  await test('a new box has six entries, its empty pages say what to do, and a module is switched on', async () => {
    const dir = join(root, 'new-box')
    execFileSync(bin, ['init', '--key-place', root, '--data', dir], { stdio: 'pipe' })
    const box = startBox(['serve', '--data', dir, '--log', 'error'], port + 20)
    const p = await (await context({ viewport: { width: 1366, height: 768 } })).newPage()
    await foundAlone(p, box, `http://127.0.0.1:${port + 20}`)
    const entries = async () => (await p.locator('.side nav a .grow, .side .foot a:not(.view)').allInnerTexts()).join(' ')
    assert((await entries()) === '工作台 事项 值班应急 通讯录 统计考核 设置', await entries())
    const next = { '/': '登记一件', '/records': '导入旧台账', '/contacts': '导入村、站所和人员', '/duty/roster': '导入值班表', '/brief': '登记一件' }
    for (const [path, name] of Object.entries(next)) {
      await go(p, path)
      await p.locator('#page .empty').getByRole('link', { name }).waitFor()
      await look(p, `new-box${path.replaceAll('/', '-')}`)
    }
    await p.keyboard.press('Control+k')
    await p.keyboard.type('巡查排查')
    await p.keyboard.press('Enter')
    await arrives(p, '/rounds')

    await p.locator('.side').getByRole('link', { name: '设置', exact: true }).click()
    await p.getByRole('button', { name: '放进菜单：巡查排查', exact: true }).click()
    await until('the menu has it', async () => (await entries()).includes('巡查排查'))
    await look(p, 'new-box-modules')
    await openEveryTab(p, 'the sole administrator')
    await look(p, 'new-box-administration')
    await p.context().close()
    await box.stop()
  })

  const duty = await open('duty')
  const results = duty.locator('.palette [role=option]')
  async function find(words) {
    await duty.keyboard.press('Control+k')
    await duty.keyboard.type(words)
  }

  await test('"overdue" in the alarm bar is a link, and says what the list says', async () => {
    const link = duty.locator('.bell').getByRole('link', { name: /^超期 \d+$/ })
    const n = (await link.innerText()).match(/\d+/)[0]
    await link.click()
    await duty.locator('#page').getByText(`共 ${n} 件`).first().waitFor()
    assert((await duty.locator('nav .current .count').innerText()) === n, 'the menu has another number')
  })

  await test('the search box leads to pages, tasks, telephones and the list, and keeps no words', async () => {
    for (const [words, to] of [['交接班', '/duty'], ['导出', '/records'], ['ybnb', '/reports'], ['志愿者', '/registers?register=volunteer']]) {
      await find(words)
      await duty.keyboard.press('Enter')
      await arrives(duty, to)
    }
    await go(duty, '/')
    await find('派出所')
    const police = results.filter({ hasText: /^枫桥派出所\s*0575-/ })
    await police.waitFor()
    await duty.locator('.palette [role=group][aria-label=事项]').waitFor()
    await picture(duty, 'search-box')
    await police.click()
    await arrives(duty, '/contacts')
    await until('only the police are listed', async () => (await duty.locator('.contacts li').count()) === 2)

    await find('路灯')
    await duty.keyboard.press('Enter')
    await duty.waitForURL(/\/app\/records/)
    await until('the list shows what was found', async () => (await duty.locator('#page [data-stop]').first().innerText()).includes('路灯'))
    assert(!decodeURIComponent(duty.url()).includes('路灯') && !(await duty.inputValue('.palette input')), 'the words are kept')

    await duty.locator('#page [data-stop]').first().focus()
    await duty.keyboard.press('/')
    await results.first().waitFor()
    await duty.keyboard.press('Escape')
    assert(await duty.evaluate(() => document.activeElement.matches('[data-stop]')), 'Esc does not return the focus')
  })

  await test('the directory finds a village by its initials and a unit by its number', async () => {
    await duty.locator('nav').getByRole('link', { name: '通讯录和台账' }).click()
    const lines = duty.locator('.contacts li')
    await until('all numbers', async () => (await lines.count()) > 40)
    await picture(duty, 'contacts')
    const number = await lines.filter({ hasText: '综合执法队' }).first().locator('a').innerText()
    for (const [typed, name] of [['fyc', '枫源村'], [number.slice(-6), '综合执法队']]) {
      await duty.fill('#page input[type=search]', typed)
      await until(`${typed} finds ${name}`, async () => (await lines.count()) === 1 && (await lines.innerText()).includes(name))
    }
  })

  await test('every old address still opens its page', async () => {
    for (const [from, to = from] of oldAddresses.map((entry) => [entry].flat())) {
      await go(duty, from)
      await arrives(duty, to)
      await duty.waitForSelector('#page h1')
    }
    const admin = await open('secadmin', '/app/admin')
    await arrives(admin, '/admin/accounts')
    await admin.context().close()
  })

  await test('the status opens the health page, and the name opens the account', async () => {
    await go(duty, '/')
    await duty.locator('.top .line a').click()
    await arrives(duty, '/admin/health')
    await duty.locator('.who > button').click()
    await duty.getByRole('link', { name: '我的账号' }).click()
    await arrives(duty, '/account')
  })

  await test('the console preloads its pages, so every place opens without the box', async () => {
    const p = await signIn(await context({ preload: true }), 'duty', '/app')
    await p.waitForSelector('#page h1')
    await settled(p)
    await p.context().setOffline(true)
    for (const place of await hrefs(p, '.side a.place')) {
      await p.locator(`.side a.place[href="${place}"]`).click()
      await arrives(p, place.replace('/app', '') || '/')
      await p.waitForSelector('#page h1')
    }
    await p.context().close()
  })

  await test('at 200 % the first row of work is on the screen, and the menu opens over the page', async () => {
    await duty.setViewportSize({ width: 683, height: 384 })
    await duty.getByRole('button', { name: '菜单' }).click()
    await duty.locator('nav a.place').first().click()
    await duty.waitForSelector('.side', { state: 'hidden' })
    const row = await duty.locator('#page [data-stop]').first().boundingBox()
    assert(row.y > 0 && row.y + row.height <= 384, `the first row ends at ${row.y + row.height} px`)
  })
}
