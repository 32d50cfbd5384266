// A colleague is added in one form and signs in with the printed slip. The auditor reads what happened in sentences.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { effort } from './effort.mjs'
import { assert, choose, person, until } from './kit.mjs'
import { picture } from './picture.mjs'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
async function accessible(p) {
  await p.evaluate(axe)
  const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']
  const { violations } = await p.evaluate((values) => window.axe.run(document, { runOnly: { type: 'tag', values } }), tags)
  assert(!violations.length, violations.map((v) => `${v.id} ${v.nodes[0].html}`).join('\n'))
}

export default async function ({ url, context, signIn, test }) {
  const office = () => context({ viewport: { width: 1366, height: 768 } })
  const security = await signIn(await office(), 'secadmin', '/app/admin/accounts')
  const row = (name) => security.locator('table.data tr', { hasText: name })
  let slip = ''

  await test('a colleague is added in one form, which ends in a printed slip', async () => {
    await row('secadmin').waitFor()
    await security.evaluate(() => { window.print = () => { window.printed = true } })
    const hands = await effort(security)
    const offered = (text) => security.locator('.el-select-dropdown__item:visible').first().getByText(text).waitFor()
    await hands.click(security.getByRole('button', { name: '添加同事' }))
    await hands.type('单晓明')
    await hands.press('Tab')
    await hands.type('13800001234')
    await hands.press('Tab')
    await hands.type('wgy')
    await offered('网格员')
    await hands.press('Enter')
    await hands.press('Tab')
    await hands.type('fyc')
    await offered('枫源村')
    await hands.press('Enter')
    await until('the proposed user name', async () => (await security.inputValue('#colleague-username')) === 'shanxiaoming')
    await security.locator('.el-select-dropdown:visible').waitFor({ state: 'detached' })
    await accessible(security)
    await picture(security, 'colleague-form')
    await hands.press('Control+Enter')
    await security.locator('.slip svg').waitFor()
    await hands.click(security.locator('.slip').getByRole('button', { name: '打印' }))
    assert(await security.evaluate(() => window.printed), 'nothing was printed')
    await hands.atMost('add a colleague, with a printed slip', { forms: 1, clicks: 2, keys: 26 })
    await row('shanxiaoming').getByText('枫源村').waitFor()
    await accessible(security)
    await picture(security, 'colleague-slip')

    await security.emulateMedia({ media: 'print' })
    slip = await security.locator('body').innerText()
    const sheets = (await security.pdf({ format: 'A4' })).toString('latin1').match(/\/Type\s*\/Page\b/g).length
    await security.emulateMedia({ media: null })
    assert(sheets === 1 && slip.includes('单晓明') && !/secadmin|添加同事/.test(slip), `${sheets} sheets with: ${slip}`)
    assert((await security.locator('.slip svg').getAttribute('aria-label')) === `${url}/m`, 'the QR code is not the address of the phone')
  })

  await test('the slip is copied, and stays while another account is worked on', async () => {
    await security.context().grantPermissions(['clipboard-read'])
    await security.getByRole('button', { name: '复制' }).click()
    const copied = await security.evaluate(() => navigator.clipboard.readText())
    assert(copied.includes(/初始密码：(\S+)/.exec(slip)[1]) && copied.includes(`${url}/m`), `copied: ${copied}`)
    await row('duty2').getByRole('button', { name: '解锁' }).click()
    await security.getByText('已解锁').waitFor()
    await security.getByRole('button', { name: '已交给本人' }).click()
    await security.locator('.slip').waitFor({ state: 'detached' })
  })

  await test('the new colleague signs in on a phone with nothing but the slip', async () => {
    const onSlip = (label) => new RegExp(`${label}：(\\S+)`).exec(slip)[1]
    const phone = await (await context({ viewport: { width: 390, height: 844 } })).newPage()
    await phone.goto(onSlip('手机打开'))
    await phone.fill('input[autocomplete=username]', onSlip('用户名'))
    await phone.fill('input[autocomplete=current-password]', onSlip('初始密码'))
    await phone.keyboard.press('Enter')
    await phone.locator('input[autocomplete=new-password]').first().fill('my-own-word-7')
    await phone.locator('input[autocomplete=new-password]').last().fill('my-own-word-7')
    await phone.keyboard.press('Enter')
    await phone.getByText('拍照上报').first().waitFor()
    await phone.context().close()
  })

  await test('a form that was open meanwhile gives back no role, and keeps what was typed', async () => {
    const other = await signIn(await office(), 'secadmin', '/app/admin/accounts')
    const open = (p) => p.locator('table.data tr', { hasText: 'duty2' }).getByRole('button', { name: '修改' }).click()
    await open(security)
    await open(other)
    await choose(other, 'colleague-role-0', '信访')
    await other.keyboard.press('Control+Enter')
    await other.getByRole('dialog').waitFor({ state: 'detached' })
    await other.context().close()

    await security.getByRole('button', { name: '兼任其他角色' }).click()
    await choose(security, 'colleague-role-1', '领导')
    await security.keyboard.press('Control+Enter')
    await security.getByText('这里刚被其他人改过').waitFor()
    await accessible(security)
    await security.keyboard.press('Control+Enter')
    await row('duty2').getByText('领导').waitFor()
    const roles = await row('duty2').innerText()
    assert(roles.includes('信访') && !roles.includes('值班员'), roles)
  })

  await test('a namesake gets another user name, and a wrong form says what is wrong', async () => {
    await security.getByRole('button', { name: '添加同事' }).click()
    await security.fill('#colleague-name', '单小明')
    await security.fill('#colleague-phone', '1380000123')
    await security.keyboard.press('Control+Enter')
    await security.getByText('请选择角色和单位').waitFor()
    await choose(security, 'colleague-role-0', '值班员')
    await security.keyboard.press('Control+Enter')
    await security.getByText('手机号码应为 11 位').waitFor()
    await security.fill('#colleague-phone', '')
    await security.keyboard.press('Control+Enter')
    await security.locator('.slip').getByText('shanxiaoming2').waitFor()
    const first = await security.locator('.slip .code').last().innerText()
    const desk = await (await office()).newPage()
    await desk.goto(`${url}/app`)
    await desk.fill('input[autocomplete=username]', 'shanxiaoming2')
    await desk.fill('input[autocomplete=current-password]', first)
    await desk.keyboard.press('Enter')
    await desk.locator('input[autocomplete=new-password]').first().fill('my-own-word-8')
    await desk.locator('input[autocomplete=new-password]').last().fill('my-own-word-8')
    await desk.keyboard.press('Enter')
    await desk.getByRole('heading', { name: '工作台' }).waitFor()
    await desk.context().close()

    await row('shanxiaoming2').getByRole('button', { name: '重置密码' }).click()
    await security.getByRole('dialog').getByRole('button', { name: '重置密码' }).click()
    await until('a new slip', async () => (await security.locator('.slip .code').last().innerText()) !== first)
    await row('shanxiaoming2').getByRole('button', { name: '停用' }).click()
    await security.getByRole('dialog').getByRole('button', { name: '停用', exact: true }).click()
    await row('shanxiaoming2').getByRole('button', { name: '启用' }).waitFor()
  })

  await test('call-outs use a changed name and mobile number, and the colleague stays signed in', async () => {
    const colleague = await person(url, 'shanxiaoming', 'my-own-word-7')
    await row('单晓明').getByRole('button', { name: '修改' }).click()
    await security.fill('#colleague-name', '单晓鸣')
    await security.fill('#colleague-phone', '13900005678')
    await security.keyboard.press('Control+Enter')
    await row('单晓鸣').getByText('13900005678').waitFor()
    const callable = JSON.stringify((await (await person(url, 'duty'))('GET', '/callouts/people')).body)
    assert(/"name":"单晓鸣"[^}]*"phone":"13900005678"/.test(callable), 'call-outs have the old name or number')
    assert((await colleague('GET', '/session')).body.user?.name === '单晓鸣', 'the colleague was signed out')
  })

  await test('the auditor reads sentences, and filters them by person, action and day', async () => {
    const auditor = await signIn(await office(), 'auditor', '/app/admin/audit')
    const sentences = () => auditor.locator('.sentence').allInnerTexts()
    await auditor.getByText('修改了单晓鸣（shanxiaoming）的姓名、手机').waitFor()
    const all = await auditor.locator('table.data').innerText()
    assert(!/[0-9a-z]{20}|_|true|false|1390000/i.test(all), `the audit shows codes or a number: ${all}`)
    await accessible(auditor)
    await auditor.locator('.week').evaluate((card) => card.scrollIntoView())
    await picture(auditor, 'audit')
    await choose(auditor, 'audit-actor', 'secadmin')
    await choose(auditor, 'audit-action', '新建账号')
    const made = '新建了单小明（shanxiaoming2）的账号,新建了单晓鸣（shanxiaoming）的账号'
    await until('the two new accounts', async () => (await sentences()).join() === made)
    const today = (await auditor.locator('table.data td').first().innerText()).slice(0, 10)
    await auditor.getByLabel('到', { exact: true }).fill('2020-01-01')
    await auditor.getByText('没有符合条件的记录').waitFor()
    await auditor.getByLabel('到', { exact: true }).fill(today)
    await until('the last day counts in full', async () => (await sentences()).join() === made)
    await auditor.getByRole('button', { name: '办理记录' }).click()
    await auditor.getByText('修改资料：账号“shanxiaoming”').waitFor()
    assert((await sentences()).every((s) => s.includes('账号')), 'steps of other people are listed')
    await auditor.context().close()
  })
  await security.context().close()
}
