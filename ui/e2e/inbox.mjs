// The inbox: its rows for each role, a step from a row, putting a row off, and rows that keep their places.
import { accessible } from './accessible.mjs'
import { assert, person, until } from './kit.mjs'
import { picture } from './picture.mjs'

const desk = { viewport: { width: 1366, height: 768 } }
const rowOf = (p, text) => p.locator('.queue tbody tr', { hasText: text }).first()
const headings = (p) => p.locator('.queue tr.group').allInnerTexts()

export default async function ({ url, context, signIn, test }) {
  const grid = await person(url, 'grid')
  const report = async (title, urgency, type = '01') =>
    (await grid('POST', '/records', { kind: 'event', step: 'report', fields: { title, type, urgency, scale: '01' } })).body

  await test('the duty officer sends an urgent matter with one click, and then waits for the unit', async () => {
    const p = await signIn(await context(desk), 'duty', '/app')
    await rowOf(p, '山脚处有烟雾').waitFor()
    assert((await headings(p))[0].includes('已派出，等到场'), 'what was sent does not come first')
    assert(!(await rowOf(p, '山脚处有烟雾').getByRole('button', { name: /^暂缓/ }).count()), 'an emergency can be put off')
    assert(!(await p.locator('.queue .tag', { hasText: '人民调解' }).count()), 'mediation cases are rows of the duty officer')
    await picture(p, 'workbench')
    await accessible(p, 'the workbench')
    const [file] = await Promise.all([p.waitForEvent('download'), p.getByRole('button', { name: '导出 Excel' }).click()])
    assert(file.suggestedFilename().endsWith('.xlsx'), file.suggestedFilename())
    await p.emulateMedia({ media: 'print' })
    await p.locator('.print-sheet', { hasText: '待办清单' }).getByText('山脚处有烟雾').waitFor()
    await p.emulateMedia({ media: 'screen' })
    const overdue = Number((await p.locator('.overdue').innerText()).match(/\d+/))
    const { body: late } = await (await person(url, 'duty'))('POST', '/lists/matters', { filter: { clock: 'overdue', open: 'true' } })
    assert(overdue === late.ids.length, `${overdue} are said to be overdue, and the list has ${late.ids.length}`)
    await rowOf(p, '山脚处有烟雾').getByRole('button', { name: '拨打' }).click()
    await p.locator('dialog[open] a[href^="tel:"]').first().waitFor()
    await p.keyboard.press('Escape')

    await report('邻居吵架要动手', 'urgent', '02')
    await p.mouse.move(600, 5)
    await p.locator('h1').click()
    await rowOf(p, '邻居吵架要动手').getByRole('button', { name: '交派出所' }).click()
    await p.locator('.step .send').click()
    await p.locator('h1').click()
    await p.locator('.queue tbody', { hasText: '已派出，等到场' }).getByText('邻居吵架要动手').waitFor()
    await p.context().close()
  })

  await test('no row moves under the pointer; a row is put off and brought back', async () => {
    const p = await signIn(await context(desk), 'duty', '/app')
    const row = rowOf(p, '建议增设公交站点')
    await row.hover()
    const { y } = await row.boundingBox()
    await report('水沟盖板松动')
    await until('the new row is announced', async () => {
      await row.hover() // The pointer does not rest.
      return p.getByRole('button', { name: /件新待办/ }).count()
    })
    assert((await row.boundingBox()).y === y, 'the row moved under the pointer')
    await rowOf(p, '水沟盖板松动').waitFor() // Now it rests.
    await rowOf(p, '水沟盖板松动').getByRole('button', { name: /^暂缓/ }).click()
    await p.locator('dialog[open]', { hasText: '时限照常计算' }).waitFor()
    await accessible(p, 'putting off')
    await p.locator('dialog[open]').getByRole('button', { name: '暂缓', exact: true }).click()
    await p.getByText('已暂缓 1 件').waitFor()
    await p.reload()
    await p.getByText('已暂缓 1 件').click()
    assert(!(await rowOf(p, '水沟盖板松动').count()), 'it still waits')
    await p.getByRole('button', { name: '放回待办' }).click()
    await rowOf(p, '水沟盖板松动').waitFor()
    await p.locator('h1').click()
    await p.keyboard.press('j')
    await p.keyboard.press('Enter')
    await p.waitForURL(/\/app\/r\//)
    await p.context().close()
  })

  await test("a leader has approvals at home and on the phone, and none of the duty officer's rows", async () => {
    const p = await signIn(await context(desk), 'leader', '/app')
    await p.locator('.sent').getByText('山脚处有烟雾').first().waitFor()
    await p.locator('.approvals').getByRole('link', { name: /全部 \d+ 件/ }).click()
    for (const text of ['申请延期', '清除个人信息', '分析报告', '申诉', '奖补']) await rowOf(p, text).waitFor()
    assert(!(await headings(p)).some((h) => /待分派|待核实|已派出/.test(h)), "the duty officer's rows are there")
    await picture(p, 'approvals')
    await accessible(p, 'approvals')
    await rowOf(p, '误收的成绩单').getByRole('button', { name: '审批' }).click()
    await p.getByRole('button', { name: '同意清除' }).waitFor()
    await p.setViewportSize({ width: 390, height: 844 })
    await p.goto(`${url}/m`)
    await p.locator('.glance').waitFor()
    assert(/^已派出.*待我审批/.test((await p.locator('main h1').allInnerTexts()).join()), 'the phone opens with something else')
    assert(!(await p.locator('.camera').count()), "the leader's phone opens with the camera")
    await accessible(p, "a leader's phone")
    await p.context().close()
  })

  await test('the unit that must go has the red bar until it signs, and then reads what the desk writes', async () => {
    const p = await signIn(await context(desk), 'police', '/app')
    const phone = await signIn(await context({ viewport: { width: 390, height: 844 } }), 'police', '/m')
    const duty = await person(url, 'duty')
    const title = '广告牌倒塌压到人'
    const fields = { title, type: '01', urgency: 'emergency' }
    const { id } = (await duty('POST', '/records', { kind: 'event', step: 'register', fields })).body
    await duty('POST', `/records/${id}/steps/dispatch`, { inputs: { to: '330681109-S04' } })
    for (const page of [p, phone]) await page.locator('.go', { hasText: title }).waitFor()
    await accessible(phone, 'the red bar')
    assert(!(await p.locator('.queue thead').innerText()).includes('承办单位'), 'a unit has a column for its own name')
    await rowOf(p, title).getByRole('button', { name: '签收' }).click()
    await phone.locator('.go', { hasText: title }).waitFor({ state: 'detached' })
    await duty('POST', `/records/${id}/messages`, { note: '地址报错了，在村东头' })
    await rowOf(p, '在村东头').getByText('未阅').waitFor()
    await phone.locator('.go', { hasText: '在村东头' }).click()
    await rowOf(p, '在村东头').getByText('未阅').waitFor({ state: 'detached' })
    for (const page of [p, phone]) await page.context().close()
  })

  await test('at 200 % the next step of a row is on the screen', async () => {
    const p = await signIn(await context({ viewport: { width: 683, height: 384 } }), 'duty', '/app')
    const button = await rowOf(p, '山脚处有烟雾').locator('.next .btn').boundingBox()
    assert(button.x + button.width <= 683, `the button ends at ${button.x + button.width} px`)
    await p.context().close()
  })

  await test('every other role has its own rows', async () => {
    const wanted = {
      mediator: 'handle', safety: 'emergency', station: 'sign', justice: 'mention', petition: 'dispatch', village: 'dispatch',
    }
    for (const [login, group] of Object.entries(wanted)) {
      const who = await person(url, login)
      const { groups, problems } = await until(login, async () => (await who('GET', '/inbox')).body)
      assert(!problems.length && groups.some((g) => g.id === group), `${login}: ${groups.map((g) => g.id)} ${problems}`)
      assert(!JSON.stringify(groups).includes('建议增设公交站点'), `${login} has a row of the desk`)
    }
  })
}
