// People search and reveal. The auditor finds what was unusual, asks who searched for a number, and exports the entries.
import { assert, person, until } from './kit.mjs'
import { look } from './picture.mjs'

export default async function ({ url, context, signIn, test }) {
  const phone = '13800004321'
  const office = () => context({ viewport: { width: 1366, height: 768 } })
  const [duty, colleague] = await Promise.all(['duty2', 'duty'].map((name) => person(url, name)))

  await test('the 31st matter in a row is not revealed, and the page says how long to wait', async () => {
    const ids = []
    for (let i = 0; i < 40; i++) {
      const fields = { title: `来电${i}`, type: '01', reporter_phone: phone }
      ids.push((await duty('POST', '/records', { kind: 'event', fields })).body.id)
    }
    for (const id of ids) await duty('POST', `/records/${id}/steps/file_only`, {}) // The desk reads an open matter's number unasked.
    const last = ids.pop()
    const page = await signIn(await office(), 'duty', `/app/r/${last}`)
    await page.getByRole('button', { name: '显示号码' }).first().click()
    const reason = page.locator('.reveal .chips button').first()
    await reason.waitFor()
    const answers = []
    const asked = { path: 'reporter_phone', reason: 'contact' }
    for (const id of ids) answers.push((await colleague('POST', `/records/${id}/reveal`, asked)).status)
    assert(answers.indexOf(429) >= 30, `the box answers ${answers}`)
    await reason.click()
    await page.locator('.reveal .error', { hasText: /请 \d+ 秒后再看下一件/ }).waitFor()
    await look(page, 'audit-slowed')
    await page.context().close()
  })

  await duty('POST', '/search', { q: '138 0000 4321' })
  await duty('GET', '/audit')
  const auditor = await signIn(await office(), 'auditor', '/app/admin/audit')
  const sentences = () => auditor.locator('.sentence').allInnerTexts()
  const shows = (...want) => until(`the audit shows ${want}`, async () => (await sentences()).join() === want.join())
  const press = (name) => auditor.getByRole('button', { name, exact: true }).click()

  await test('the weekly list leads to the entries, and a week that is over is marked as reviewed', async () => {
    await auditor.locator('.sentence', { hasText: /请求被拒绝.*没有权限/ }).waitFor()
    const slowed = auditor.locator('.week li', { hasText: '被限速' })
    await slowed.waitFor()
    await look(auditor, 'audit-week')
    await slowed.getByRole('button').click()
    await shows('连续显示个人信息过多，已限速')
    await press('上一周')
    await press('记为已阅')
    await auditor.locator('.week').getByText(/于 .* 已阅/).waitFor()
  })

  await test('the auditor asks who searched for a number, and exports the answer', async () => {
    await auditor.reload()
    await auditor.getByLabel('姓名、电话或证件号码').fill(phone)
    await press('查谁检索过')
    await shows('查询谁检索过某个姓名或号码', '按电话号码检索')
    await look(auditor, 'audit-sought')
    const [file] = await Promise.all([auditor.waitForEvent('download'), press('导出 Excel')])
    assert(file.suggestedFilename().endsWith('.xlsx'), file.suggestedFilename())
    await auditor.getByLabel('姓名、电话或证件号码').fill('')
    await auditor.locator('.sentence', { hasText: /《审计日志》.*共 2 行/ }).waitFor()
  })

  await test('a syslog server is refused with a reason, then set, and the page says that it does not answer', async () => {
    await press('日志服务器')
    const address = auditor.getByLabel('服务器地址和端口')
    await address.fill('no such name')
    await press('保存')
    await auditor.getByRole('alert').filter({ hasText: '请填写主机名或 IP 地址' }).waitFor()
    await address.fill(new URL(url).host) // The box's own port speaks no TLS.
    await press('保存')
    await auditor.getByText('这个端口没有使用 TLS').waitFor()
    await look(auditor, 'audit-syslog')
  })
  await auditor.context().close()
}
