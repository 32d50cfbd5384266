// A leader's morning: from a figure to its matters, an objection, last month's rewards.
import { assert, until } from './kit.mjs'

export default async function ({ context, signIn, test }) {
  const press = (within, name) => within.getByRole('button', { name, exact: true }).click()

  await test('a leader goes from a figure to its matters on the phone, and supervises several', async () => {
    const p = await signIn(await context({ viewport: { width: 390, height: 844 } }), 'leader', '/m#brief')
    const late = p.locator('.tile', { hasText: '超期在办' })
    const counted = Number(await late.locator('b').innerText())
    assert(await p.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page is wider than the phone')
    await late.click()
    await until('as many rows as were counted', async () => (await p.locator('dialog .rows li').count()) === counted)
    for (const i of [0, 1]) await p.locator('dialog .pick input').nth(i).check()
    await p.getByLabel('要求（可不填）').fill('今天下班前报进展')
    await press(p, '督办 2')
    assert(/^✓[^●]*2[^●]*$/.test(await p.locator('dialog [role=status]').innerText()), 'not both were supervised')
    await p.locator('dialog .rows a').first().click()
    await p.getByText('今天下班前报进展').first().waitFor()
    await p.context().close()
  })

  await test('an objection is decided, an unfair rule refused, the result frozen, rewards published', async () => {
    const p = await signIn(await context(), 'leader', '/app/approvals')
    await p.locator('tr', { hasText: '1 条申诉待处理' }).getByText('处理申诉').click()
    const points = async () => Math.round(100 * Number(await p.locator('.score .total').innerText()))
    const before = await points()
    await press(p, '申诉成立')
    await p.getByLabel('加回几分').fill('1.5')
    await p.getByLabel('理由').fill('查过值班记录，属实')
    await press(p, '提交')
    await until('the points are back', async () => (await points()) === before + 150)
    await press(p, '修订办法')
    await p.getByLabel('评什么').fill('发生越级上访')
    await press(p, '发布')
    await p.locator('.rule .error', { hasText: '不得按信访' }).waitFor()
    await p.getByLabel('评什么').fill('值班抽查')
    await press(p, '发布')
    await press(p, '冻结结果')
    await press(p.locator('dialog'), '冻结结果')
    await p.getByText('已冻结').waitFor()
    assert((await points()) === before + 150, 'what was said on a rule did not outlive its revision')
    await p.getByRole('link', { name: '奖补', exact: true }).click()
    await press(p, '审核并公示')
    await p.getByRole('link', { name: '给财政的发放表' }).waitFor()
    await p.context().close()
  })
}
