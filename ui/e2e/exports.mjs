// Personal data leaves under control: a list in full after a second person, old matters by the yearly review, a hand-off with a password.
import { readFileSync } from 'node:fs'
import { assert, person, until } from './kit.mjs'
import { look, lookAtPrint } from './picture.mjs'

const button = (within, name) => within.getByRole('button', { name, exact: true })
const row = (p, text) => p.locator('#page tbody tr', { hasText: text })
const saved = async (p, control) => (await Promise.all([p.waitForEvent('download'), control.click()]))[0]
async function printed(p, name) {
  const [sheet] = await Promise.all([p.context().waitForEvent('page'), p.getByRole('link', { name }).click()])
  await sheet.waitForURL(/\/paper$/)
  return sheet
}

export default async function ({ url, context, signIn, test }) {
  const desk = await person(url, 'duty')
  const screen = { viewport: { width: 1366, height: 768 } }
  const duty = await signIn(await context(screen), 'duty', '/app/records')
  const leader = await signIn(await context(screen), 'leader', '/app/approvals')

  await test('a list in full is asked for, agreed to on a phone, and downloaded from the inbox', async () => {
    await button(duty, '更多操作').click()
    await button(duty, '完整导出').click()
    await duty.getByLabel('用途').fill('交县中心回访')
    await look(duty, 'exports-ask')
    await button(duty, '提交申请').click()
    await duty.getByText('已提交申请').waitFor()

    const phone = await signIn(await context({ viewport: { width: 390, height: 844 } }), 'leader', '/m')
    await button(phone.locator('article', { hasText: '件事项的完整信息' }), '审批').click()
    await phone.getByText('用途：交县中心回访').waitFor()
    await look(phone, 'exports-decide')
    await button(phone, '同意导出').click()
    await phone.locator('dialog[open]').waitFor({ state: 'detached' })
    await phone.context().close()

    await duty.goto(`${url}/app/`)
    await button(row(duty, '已同意，可以下载'), '查看').click()
    const dialog = duty.locator('dialog[open]')
    assert((await saved(duty, button(dialog, '下载'))).suggestedFilename().endsWith('.xlsx'), 'no workbook')
    await look(duty, 'exports-download')
    await button(dialog, '结束申请').click()
    await row(duty, '已同意，可以下载').waitFor({ state: 'detached' })
  })

  await test('one leader keeps an old matter and asks to erase the rest, another agrees, and the list is printed', async () => {
    const table = ['事件名称,事件大类,发生时间,状态', ...['旧井塌陷', '旧桥失修', '旧渠淤塞'].map((title) => `${title},民生服务,2009-03-01 09:00,已结案`)]
    const { id, columns } = (await desk('POST', '/imports?kind=event&name=old.csv', table.join('\n'), 'application/octet-stream')).body
    await desk('PUT', `/imports/${id}/mapping`, { columns: Object.fromEntries(columns.map((c) => [c.header, c.field])) })
    await until('the table is checked', async () => (await desk('GET', `/imports/${id}`)).body.state !== 'running')
    await desk('POST', `/imports/${id}/commit`)
    await until('the table is imported', async () => (await desk('GET', `/imports/${id}`)).body.state === 'done')
    async function decide(p, decision, titles, reason) {
      for (const title of titles) await row(p, title).getByRole('checkbox').check()
      await button(p, decision).click()
      if (reason) await p.getByLabel('理由').fill(reason)
      await button(p.locator('dialog[open]'), decision).click()
      await p.locator('dialog[open]').waitFor({ state: 'detached' })
      await p.getByText(`已办理 ${titles.length} 件`).waitFor()
    }

    await row(leader, '年度到期档案鉴定').getByText('鉴定', { exact: true }).click()
    await decide(leader, '继续保存', ['旧井塌陷'], '仍有诉讼')
    await decide(leader, '提请清除', ['旧桥失修', '旧渠淤塞'])
    await row(leader, '旧桥失修').getByRole('link', { name: /^无编号/ }).waitFor()
    await look(leader, 'retention-asked')
    const mayor = await signIn(await context(screen), 'mayor', '/app/approvals')
    await row(mayor, '清除保管期满的事项').getByText('审批', { exact: true }).click()
    await decide(mayor, '同意清除', ['旧桥失修', '旧渠淤塞'])
    await row(mayor, '旧桥失修').getByText(/已同意，\d{4}-\d\d-\d\d 清除/).waitFor()
    await look(mayor, 'retention-agreed')
    const sheet = await printed(mayor, '打印鉴定清册')
    await sheet.getByText('共 3 件，同意清除 2 件，继续保存 1 件').waitFor()
    await sheet.getByText('无编号（内部标识').first().waitFor()
    await lookAtPrint(sheet, 'retention-paper')
    await mayor.context().close()
  })

  await test('the register of processing names a system once it is connected, and not its key', async () => {
    const admin = await signIn(await context(screen), 'sysadmin', '/app/admin/systems')
    await admin.getByRole('button', { name: '＋ 110 警情' }).click()
    await button(admin, '保存').click()
    const key = await admin.locator('#system-key').innerText()
    await admin.goto(`${url}/app/admin/health`)
    const sheet = await printed(admin, '个人信息处理活动记录')
    await sheet.getByText('外部系统“110 警情”').waitFor()
    assert(!(await sheet.content()).includes(key), 'the key is printed')
    await lookAtPrint(sheet, 'processing-paper')
    await admin.context().close()
  })

  await test('a hand-off package is encrypted when it is given a password', async () => {
    const made = await desk('POST', '/records', { kind: 'event', fields: { title: '有人破坏堤坝', type: '01' } })
    await duty.goto(`${url}/app/r/${made.body.id}`)
    await duty.locator('.handoff summary').click()
    await button(duty, '移送材料').click()
    await duty.getByLabel('接收单位').fill('枫桥派出所')
    await duty.getByLabel('移送事由').fill('涉嫌违法')
    await duty.getByLabel('解压密码').fill('Feng-qiao#2026')
    await look(duty, 'handoff-password')
    const file = await saved(duty, button(duty, '生成材料包'))
    const bytes = readFileSync(await file.path())
    assert(file.suggestedFilename().endsWith('（加密）.zip') && bytes.readUInt16LE(8) === 99, 'the package is not an AES ZIP')
    assert(!bytes.includes('SHA256SUMS'), 'its contents are readable')
    if (process.env.LOOK) await file.saveAs(`${process.env.LOOK}/handoff.zip`)
    await duty.getByLabel('解压密码').waitFor({ state: 'detached' })
    await button(duty, '材料包').click()
    assert((await saved(duty, button(duty, '下载材料包'))).suggestedFilename().endsWith('移送材料.zip'), 'no plain package')
  })
}
