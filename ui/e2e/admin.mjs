// What the administrators do: a year of the calendar, a kind by YAML,
// organisations.
import { readFileSync } from 'node:fs'
import { thisYear } from './clock.mjs'
import { gatewayTest } from './gateway.mjs'
import { assert, choose, pick, until } from './kit.mjs'
import { lookAtPrint } from './picture.mjs'

/** Invents the holidays of a year: three days off, and a Saturday in February on which people work. */
const holidays = (year) => JSON.stringify({
  year,
  papers: [`https://www.gov.cn/zhengce/${year}`],
  days: [
    { name: '元旦', date: `${year}-01-01`, isOffDay: true },
    { name: '元旦', date: `${year}-01-02`, isOffDay: true },
    { name: '春节', date: `${year}-02-06`, isOffDay: true },
    { name: '春节', date: `${year}-02-${26 - new Date(`${year}-02-20`).getUTCDay()}`, isOffDay: false },
  ],
})
const kind = readFileSync(new URL('../../node/internal/core/catalog/testdata/bench.yaml', import.meta.url), 'utf8')

export default async function ({ url, context, signIn, test }) {
  let admin

  await test('a year of the calendar is imported and shown day by day', async () => {
    admin = await signIn(await context(), 'sysadmin', '/app/admin/calendar')
    await admin.waitForSelector('.months')
    await admin
      .locator('input[type=file]')
      .setInputFiles({
        name: '2027.json',
        mimeType: 'application/json',
        buffer: Buffer.from('{"year": 2027, "days": [{"date": "2027-13-40"}]}'),
      })
    await until(
      'a wrong file is refused',
      async () =>
        (
          await admin
            .locator('.error')
            .innerText()
            .catch(() => '')
        ).length > 5,
    )
    const { items: known } = await (await admin.request.get(`${url}/api/v1/calendar`)).json()
    const year = Math.max(thisYear(), known.at(-1).year + 1)
    const file = { name: `${year}.json`, mimeType: 'application/json', buffer: Buffer.from(holidays(year)) }
    await pick(admin.locator('input[type=file]'), file)
    await until('the year', async () => (await admin.locator('.head').last().innerText()).includes(year))
    await until(
      'its days',
      async () =>
        (await admin.locator('.months td.off.special').count()) === 3 && (await admin.locator('.months td.work.special').count()) === 1,
    )
  })

  await test('a pasted notice is shown, corrected by mouse and keyboard, and counts once it is saved', async () => {
    const stored = async () => (await (await admin.request.get(`${url}/api/v1/calendar`)).json()).items.find((y) => y.year === 2090)?.days
    await admin.getByRole('button', { name: '粘贴放假通知' }).click()
    await admin.fill('dialog textarea', '２０９０年节假日\n一、元旦：12月31日至1月\n2日放假，共3天。\n二、春节：2月30日放假。')
    await admin.getByRole('button', { name: '在日历上核对' }).click()
    await admin.getByText('没有采用“2月30日放假”').waitFor()
    await admin.click('[data-date="2090-03-01"]')
    await admin.keyboard.press('ArrowDown')
    await admin.keyboard.press('Space')
    assert(!(await stored()), 'nothing is saved yet')
    await admin.getByRole('button', { name: '保存日历' }).click()
    const days = await until('the year', stored)
    for (const day of ['2089-12-31 off 元旦', '2090-03-01 off', '2090-03-08 off', '2090-10-02 off 国庆节']) assert(days.includes(day), day)
  })

  await test('a deadline is set in a form, and stands after a reload', async () => {
    const page = await signIn(await context(), 'sysadmin', '/app/admin/deadlines')
    const limit = page.locator('[id="limit-event_handle/default"]')
    await limit.fill('7')
    await page.getByRole('button', { name: '保存时限' }).click()
    await page.getByText('已保存，适用于此后登记的事项').waitFor()
    await page.reload()
    await page.getByText('默认 5 个工作日').waitFor()
    assert(await limit.inputValue() === '7', 'the limit was not kept')
  })

  await test('a wrong kind is refused with its line; a right one is adopted, and used on a page that was open', async () => {
    const grid = await signIn(await context({ viewport: { width: 390, height: 844 } }), 'grid', '/m#new')
    await grid.fill('#f-title', '写到一半')
    await admin.goto(url + '/app/admin/kinds')
    await admin.waitForSelector('textarea')
    await admin.fill('textarea', kind.replace('type: text', 'type: colour'))
    await admin.getByRole('button', { name: '检查', exact: true }).click()
    const line = kind.split('\n').findIndex((l) => l.includes('type: text')) + 1
    await until('line and reason', async () => (await admin.locator('.problems').innerText().catch(() => '')).includes(`第 ${line} 行`))
    await admin.fill('textarea', kind)
    await admin.getByRole('button', { name: '检查', exact: true }).click()
    await until('correct', async () => (await admin.locator('.yaml').innerText()).includes('没有错误'))
    await admin.getByRole('button', { name: '启用', exact: true }).click()
    await until('adopted', async () => (await admin.locator('.yaml').innerText()).includes('已启用'))
    await grid.locator('#p-kind option', { hasText: '长椅报修' }).waitFor({ state: 'attached' })
    assert(await grid.inputValue('#f-title') === '写到一半', 'the open form lost its words')
    await grid.selectOption('#p-kind', { label: '长椅报修' })
    await grid.fill('#f-title', '樟树下的长椅')
    await grid.selectOption('#f-damage', { label: '木板损坏' })
    await grid.click('.btn.save')
    await grid.waitForSelector('article')
    assert(/椅〔\d{4}〕\d{3}号/.test(await grid.locator('header.card').innerText()), 'no record of the new kind')
    await grid.context().close()
  })

  await test('box health prints as a sheet to sign, which counts the checks that fail', async () => {
    const page = await signIn(await context(), 'sysadmin', '/app/admin/health')
    await page.getByRole('button', { name: '打印验收单' }).waitFor()
    await page.emulateMedia({ media: 'print' })
    const sheet = page.locator('.acceptance')
    await sheet.getByRole('heading', { name: '枫桥镇综治中心主机验收单' }).waitFor()
    await lookAtPrint(page, 'acceptance-sheet')
    const text = await sheet.innerText()
    const [passed, failed] = [/✓ 通过|○ 注意/g, /▲ 未通过/g].map((mark) => text.match(mark)?.length ?? 0)
    assert(passed > 3 && text.includes(`自检 ${passed + failed} 项，${failed ? `${failed} 项未通过` : '全部通过'}`), text)
    assert(!(await page.locator('button:visible, input:visible').count()), 'controls are printed')
    await page.context().close()
  })

  await gatewayTest({ context, signIn, test })

  await test('organisations stand as a tree; divisions are imported', async () => {
    const desk = await signIn(await context(), 'duty', '/app/new/event')
    await desk.waitForSelector('#f-village')
    await admin.goto(url + '/app/admin/organisations')
    await admin.waitForSelector('.el-tree')
    const csv =
      'code,name,level,parent,lng,lat\n330681109,枫桥镇,township,330681,120.4,29.8\n330681109990,测试村,village,330681109,120.41,29.81\n'
    await admin.locator('input[type=file]').setInputFiles({ name: 'divisions.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })
    await admin.locator('.read .btn.main').click() // the page shows first what the list would do
    await until('the counts', async () => (await admin.locator('.note').innerText().catch(() => '')).includes('新增 1'))
    await until('in the tree', async () => (await admin.locator('.el-tree').innerText()).includes('测试村'))
    await choose(desk, 'f-village', '测试村') // A desk that was open offers it.
    await desk.context().close()
  })

  await test('an organisation gets another name, is closed and opened again', async () => {
    await admin.locator('.el-tree').getByText('测试村', { exact: true }).click()
    await admin.fill('#o-name', '测试新村')
    await admin.getByRole('button', { name: '保存' }).click()
    const node = admin.locator('.el-tree b', { hasText: '测试新村' })
    await node.waitFor()
    const isClosed = async () => ((await node.getAttribute('class')) ?? '').includes('closed')
    await admin.getByRole('button', { name: '移交给…' }).click()
    await admin.selectOption('#handing-to', { index: 1 })
    await admin.getByRole('button', { name: '确认移交' }).click()
    await admin.getByRole('button', { name: '完成' }).click()
    await admin.getByText('恢复前请先选择原因').waitFor()
    await until('closed', isClosed)
    await admin.getByText('更正', { exact: true }).click()
    await admin.getByRole('button', { name: '恢复单位' }).click()
    await admin.getByRole('dialog').getByRole('button', { name: '确定' }).click()
    await until('open again', async () => !await isClosed())
    await admin.context().close()
  })
}
