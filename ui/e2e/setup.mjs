// A new box is founded in the browser, up to the printed sheet, over TLS as its
// unit serves it.
import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bin, startBox } from './boxes.mjs'
import { thisYear } from './clock.mjs'
import { assert, timePasses, until } from './kit.mjs'
import { look, lookAtPrint } from './picture.mjs'
import { proveWatched } from './planted.mjs'
import { enrol, giveCode, saveCodes } from './signin.mjs'

/** hearing notes what the page's own stream says, and whether it broke. A
 *  browser ends every stream itself when the PC changes its network. */
async function hearing(c) {
  await c.addInitScript(() => {
    delete window.SharedWorker // it would have the stream, out of sight
    window.pings = 0
    window.EventSource = class extends EventSource {
      constructor(path) {
        super(path)
        this.addEventListener('ping', () => window.pings++)
      }
    }
  })
  const broke = []
  c.on('requestfailed', (r) => {
    if (r.url().endsWith('/events') && r.failure().errorText !== 'net::ERR_NETWORK_CHANGED') broke.push(r.failure().errorText)
  })
  return broke
}

/** restoreOnThePage brings a lost box back on a new one, from an uploaded backup. */
async function restoreOnThePage(p, box, port, { archive, key, recoveryCode }) {
  const code = (await until('the setup code', () => /setup code: (\S+)/.exec(box.output())))[1]
  await p.goto(`https://127.0.0.1:${port}/setup`)
  await p.getByRole('button', { name: '从备份恢复' }).click()
  await p.getByLabel('设置码').fill(code)
  await p.getByRole('button', { name: '查找备份' }).click()
  await p.getByLabel('或上传备份文件').setInputFiles(archive)
  await p.getByRole('radio', { name: /first-run-upload/, checked: true }).waitFor()
  await p.getByLabel('备份恢复密钥').fill(key.slice(1))
  await p.getByRole('button', { name: '恢复', exact: true }).click()
  await p.getByText('密钥不对').waitFor()
  await look(p, 'restore-page')
  await p.getByLabel('备份恢复密钥').fill(key)
  await p.getByRole('button', { name: '恢复', exact: true }).click()
  await p.getByText(/已恢复 .* 的备份/).waitFor()
  await until('the box starts again', () => box.output().split('root certificate').length > 2)
  await p.getByRole('link', { name: '登录' }).waitFor()
  await p.goto(`https://127.0.0.1:${port}/app/admin/health`)
  await p.getByLabel('用户名').fill('sys01')
  await p.getByLabel('密码', { exact: true }).fill('correct-horse-9')
  await p.keyboard.press('Enter')
  await giveCode(p, recoveryCode)
  await saveCodes(p, 'restored-codes')
  await p.locator('#restored').getByText('(sec01)').waitFor()
  await p.locator('.away').getByText('需要重新录入').waitFor()
  await p.locator('#restored').getByLabel('仍然有效').check()
  await look(p, 'restored')
  await p.getByRole('button', { name: '提交回答' }).click()
  await p.getByRole('button', { name: '确定' }).click()
  await p.getByText('作废 0 项').waitFor({ state: 'hidden' })
  await p.getByRole('button', { name: '都已核对' }).click()
  await p.getByRole('button', { name: '确定' }).click()
  await p.locator('#restored').waitFor({ state: 'detached' })
}

/** keyInHealth follows the page Health while the key's drive is lost and the keys go back into the data directory. */
async function keyInHealth(p, drive, moveInside) {
  const shows = async (text, picture) => {
    await p.reload()
    await p.getByText(text).filter({ visible: true }).first().scrollIntoViewIfNeeded()
    await look(p, picture)
  }
  await shows('在数据目录之外', 'key-outside')
  rmSync(drive, { recursive: true })
  await shows('本机重启后将无法启动', 'key-missing')
  moveInside()
  await shows('复制了目录就能读出全部内容', 'key-inside')
}

export const startsItsBoxes = true

export default async function ({ root, port, context, test }) {
  const secure = () => context({ ignoreHTTPSErrors: true }) // nobody installed the box's root here
  const [firstDrive, secondDrive] = [0, 1].map(() => mkdtempSync(join(root, 'drive-'))) // for the storage keys, as packaged boxes have them
  let sheetKey = ''
  let recoveryCodes = []
  await test('a new box is founded in the browser', async () => {
    const dir = join(root, 'fresh')
    const init = spawn(bin, ['init', '--data', dir, '--key-place', firstDrive], { stdio: 'ignore' })
    await new Promise((r) => init.once('exit', r))
    const fresh = startBox(['serve', '--data', dir, '--log', 'error', '--tls'], port)
    try {
      const code = (await until('the setup code', () => /setup code: (\S+)/.exec(fresh.output())))[1]
      const p = await (await secure()).newPage()
      await p.goto(`http://127.0.0.1:${port}/`) // as people type it
      assert(p.url() === `https://127.0.0.1:${port}/setup`, 'a new box shows ' + p.url())
      await p.getByLabel('设置码').waitFor()
      await proveWatched(p)
      const next = () => p.getByRole('button', { name: '下一步' }).click()
      await p.getByLabel('设置码').fill('WRONG123')
      await next()
      await p.getByText('设置码不正确').waitFor()
      await p.getByLabel('设置码').fill(code)
      await next()
      await p.getByText('其他情况').click()
      await p.getByText('向时间服务器核对时间').click()
      await p.getByLabel('单位代码').fill('330681109')
      await p.getByLabel('单位名称').fill('枫桥镇')
      await timePasses(1500) // the box's clock goes on while people type
      await p.keyboard.press('Enter')
      await p.getByText('本机时间', { exact: true }).waitFor()
      await until('on one machine the two clocks say the same', async () => { // each is drawn once a second
        const [boxTime, pcTime] = (await p.locator('.clock').innerText()).match(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g).map(Date.parse)
        return Math.abs(boxTime - pcTime) <= 1000
      })
      await p.getByText('我已核对').click()
      assert(await p.getByRole('button', { name: '下一步' }).isDisabled(), 'one may go on without a time source')
      await p.getByText('时间服务器（县中心').click()
      await p.getByLabel('服务器地址').fill('127.0.0.1:9')
      await p.getByRole('button', { name: '试一试' }).click()
      await p.getByText('没有应答').or(p.getByText('有内容不符合要求')).first().waitFor()
      await p.getByText('本机自带时钟').click()
      await next()
      await p.getByText('三个人，互相制约').click()
      const users = ['sys01', 'sec01', 'aud01']
      for (let i = 0; i < 3; i++) {
        await p.getByLabel('用户名').nth(i).fill(users[i])
        await p.getByLabel('姓名').nth(i).fill(`管理员${i}`)
        await p.getByLabel('密码', { exact: true }).nth(i).fill('correct-horse-9')
      }
      await look(p, 'wizard-admins')
      await p.getByRole('button', { name: '完成设置' }).click()
      await p.waitForSelector('.sheet')
      const secret = await p.locator('p.key').innerText()
      sheetKey = secret
      assert(secret.startsWith('AGE-S'), 'no key on the sheet')
      assert((await p.locator('.sheet tbody tr').count()) >= 5, 'no codes on the sheet')
      await lookAtPrint(p, 'emergency-sheet')
      const pdf = await p.pdf({ preferCSSPageSize: true })
      const pages = pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length
      assert(pages === 1, `the sheet takes ${pages} pages`)

      const sheetCode = (await p.locator('.sheet tbody tr').first().locator('td').nth(1).innerText()).trim()
      const open = await secure()
      const broke = await hearing(open)
      const night = await open.newPage()
      await night.goto(`https://127.0.0.1:${port}/app`)
      await night.getByRole('button', { name: '应急登录' }).click()
      await night.getByLabel('应急代码').fill(sheetCode)
      await night.getByLabel('姓名').fill('值守人')
      await night.keyboard.press('Enter')
      await until('the rights of a duty officer', async () => (await night.locator('.top').innerText().catch(() => '')).includes('应急登录'))

      const admin = await (await secure()).newPage()
      await admin.goto(`https://127.0.0.1:${port}/app`)
      await admin.getByLabel('用户名').fill('sys01')
      await admin.getByLabel('密码', { exact: true }).fill('correct-horse-9')
      await admin.keyboard.press('Enter')
      recoveryCodes = (await enrol(admin, 'first-admin')).codes // The wizard proposed a second factor.
      assert((await admin.context().cookies()).some((c) => c.name === '__Host-fq_session'), 'the session\'s cookie has no prefix')
      const line = (title) => admin.locator('.first-day li', { hasText: title })
      const { items: years } = await admin.evaluate(() => fetch('/api/v1/calendar').then((r) => r.json()))
      assert([2025, 2026, 2027].every((shipped) => years.some(({ year }) => year === shipped)), 'a new box lacks holidays that ship')
      await line('节假日').getByRole('img', { name: years.some(({ year }) => year === thisYear()) ? '已完成' : '未完成' }).waitFor()
      await line('每夜备份').getByRole('img', { name: '未完成' }).waitFor()
      await line('排班').getByRole('link', { name: '怎样办理' }).waitFor()
      await look(admin, 'first-day')
      await line('调解委员会').getByRole('link', { name: '去办理' }).click()
      await admin.waitForURL('**/app/admin/organisations')
      await admin.getByRole('navigation').getByRole('link', { name: '运行状态' }).click()
      await admin.getByRole('link', { name: '时间源' }).click()
      assert(await admin.getByRole('radio', { name: '本机自带时钟' }).isChecked(), 'the wizard\'s choice does not hold')
      await admin.getByText('时间服务器（县中心').click()
      await admin.getByLabel('服务器地址').fill('127.0.0.1:9')
      await admin.getByRole('button', { name: '保存并立即核对' }).click()
      await admin.getByText('没有应答').waitFor()
      await admin.locator('.place-tabs').getByRole('link', { name: '运行状态' }).click()
      await admin.getByRole('button', { name: '现在备份一次' }).click()
      await admin.getByText(/最近一份：.*local-backups/).waitFor()
      await admin.locator('#backup').getByText('硬盘损坏时会一起丢失').scrollIntoViewIfNeeded()
      await look(admin, 'backup-without-drive')
      await admin.getByLabel('备份到').fill(root)
      const backUp = admin.getByRole('button', { name: '保存并立即备份' })
      await backUp.click()
      await admin.getByText('这个目录和数据在同一块盘上').waitFor()
      await admin.getByText('知道这个目录在本机硬盘上').click()
      await backUp.click()
      await admin.getByText(/最近一份：fengqiao-330681109-.*\.fqb/).waitFor()
      await line('每夜备份').getByRole('img', { name: '已完成' }).waitFor()
      await admin.context().close()
      await p.evaluate(() => { window.print = () => undefined })
      await p.getByRole('button', { name: '打印' }).click()
      await p.getByRole('button', { name: '现在加入' }).click()
      await giveCode(p, recoveryCodes[1])
      await p.getByLabel('入网码').fill('ABCDE-FGHJK-MNPQR-STVWX')
      await p.getByRole('button', { name: '加入县级联网' }).click()
      await p.locator('.join .error').waitFor()
      const refusal = await p.locator('.join .error').innerText()
      assert(/打错了/.test(refusal), 'a mistyped token is refused with: ' + refusal)
      await p.context().close()
      await until('the console hears the box', () => night.evaluate(() => window.pings > 2))
      assert(broke.length === 0, 'the line of an open console broke: ' + broke)
      await open.close()
    } finally {
      await fresh.stop()
    }
  })

  await test('its backup is restored on the first-run page of another', async () => {
    const dir = join(root, 'restored')
    rmSync(firstDrive, { recursive: true })
    execFileSync(bin, ['init', '--data', dir, '--key-place', secondDrive])
    const box = startBox(['serve', '--data', dir, '--log', 'error', '--tls'], port)
    const browser = await secure()
    try {
      const archive = join(root, readdirSync(root).find((name) => name.endsWith('.fqb')))
      const p = await browser.newPage()
      await restoreOnThePage(p, box, port, { archive, key: sheetKey, recoveryCode: recoveryCodes[0] })
      await keyInHealth(p, secondDrive, () => execFileSync(bin, ['key', 'move', 'inside', '--data', dir]))
    } finally {
      await browser.close()
      await box.stop()
    }
  })

  await test('a township joins its county with a token and one page, and has its villages', async () => {
    const [countyDir, townDir, list] = ['county', 'town', 'divisions.csv'].map((name) => join(root, name))
    const tool = (dir, ...args) => execFileSync(bin, [...args, '--data', dir], { encoding: 'utf8' })
    const codeOf = (dir) => /setup code: (\S+)/.exec(tool(dir, 'setup-code'))[1]
    const password = 'correct-horse-9'
    const roles = ['system_admin', 'security_admin', 'audit_admin']
    const rows = ['330681,诸暨市,county,330600', '330681109,枫桥镇,township,330681', '330681109201,先进村,village,330681109']
    writeFileSync(list, ['code,name,level,parent', ...rows].join('\n'))
    const boxes = []
    try {
      for (const [i, dir] of [countyDir, townDir].entries()) {
        tool(dir, 'init', '--key-place', root)
        boxes.push(startBox(['serve', '--data', dir, '--log', 'error'], port + 1 + i))
        await until('the box runs', () => boxes[i].output().includes('setup code'))
      }
      tool(countyDir, 'import', 'divisions', list)
      const p = await (await context()).newPage()
      const admins = roles.map((role) => ({ role, username: role, name: '管理员', password }))
      const founded = await p.request.post(`http://127.0.0.1:${port + 1}/api/v1/setup`, {
        headers: { 'Idempotency-Key': 'found-the-county' },
        data: { code: codeOf(countyDir), organisation: '330681', time_checked: true, time_source: 'own', admins },
      })
      assert(founded.ok(), await founded.text())
      tool(countyDir, 'county', 'create', '--listen', `127.0.0.1:${port + 3}`)
      const token = /^[0-9A-Z-]{60,}$/m.exec(tool(countyDir, 'county', 'token', '--for', '330681109'))[0]

      await p.goto(`http://127.0.0.1:${port + 2}/setup`)
      await p.getByRole('button', { name: '凭入网码加入县里' }).click()
      await p.getByLabel('设置码').fill(codeOf(townDir))
      await p.getByLabel('入网码').fill('ABCDE-FGHJK-MNPQR-STVWX')
      await p.getByLabel('用户名').fill('clerk')
      await p.getByLabel('姓名').fill('文书')
      await p.getByLabel('密码', { exact: true }).fill(password)
      await p.getByRole('button', { name: '完成设置并加入' }).click()
      await p.getByText('打错了').waitFor()
      await look(p, 'join-page')
      await p.getByLabel('入网码').fill(token)
      await p.getByRole('button', { name: '完成设置并加入' }).click()
      await p.getByText('枫桥镇，现有 1 个村（社区）').waitFor()
      assert((await p.locator('.sheet').innerText()).includes('枫桥镇'), 'the sheet lacks the name from the county')
      await look(p, 'joined')
      await p.context().close()
    } finally {
      await Promise.all(boxes.map((box) => box.stop()))
    }
  })
}
