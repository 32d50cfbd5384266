// A township with one clerk goes from `init` to its first dispatched call, with the office's own sheets.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { accessible } from './accessible.mjs'
import { bin, startBox } from './boxes.mjs'
import { assert, choose, pick, settled, until } from './kit.mjs'
import { look } from './picture.mjs'
import { appCode, enrol } from './signin.mjs'

export const startsItsBoxes = true

const password = 'correct-horse-9'
const sheets = ['staff', 'villages', 'stations']
  .map((name) => fileURLToPath(new URL(`../../node/internal/system/lists/testdata/office/${name}.xlsx`, import.meta.url)))
const button = (p, name) => p.getByRole('button', { name, exact: true })

/** Signs somebody in with a first password, and replaces it. */
async function firstSignIn(p, url, username, first) {
  await p.goto(`${url}/app`)
  await p.getByLabel('用户名').fill(username)
  await p.getByLabel('密码', { exact: true }).fill(first)
  await p.keyboard.press('Enter')
  for (const field of await until('the form for a new password', async () => {
    const fields = await p.locator('[autocomplete=new-password]').all()
    return fields.length && fields
  })) await field.fill(password)
  await p.keyboard.press('Enter')
}

export default async function ({ root, port, context, test }) {
  const dir = join(root, 'township')
  const url = `http://127.0.0.1:${port}`
  execFileSync(bin, ['init', '--data', dir, '--key-place', root], { stdio: 'ignore' })
  const box = startBox(['serve', '--data', dir, '--log', 'error'], port)
  const desk = () => context({ viewport: { width: 1366, height: 768 } })
  const p = await (await desk()).newPage()
  const get = (path) => p.evaluate((at) => fetch(`/api/v1${at}`).then((r) => r.json()), path)
  // The clerk uses the mouse for everything, also to enter each field.
  let clicks = 0
  async function click(target) {
    clicks++
    await target.click()
  }
  async function fill(field, text) {
    await click(field)
    await field.fill(text)
  }

  try {
    await test('one person sets up the box and signs in with a second factor', async () => {
      const code = (await until('the setup code', () => /setup code: (\S+)/.exec(box.output())))[1]
      await p.goto(url)
      await fill(p.getByLabel('设置码'), code)
      await click(button(p, '下一步'))
      await fill(p.getByLabel('单位名称'), '枫桥镇')
      await fill(p.getByLabel('单位代码'), '330681109')
      await click(button(p, '下一步'))
      await fill(p.getByLabel('用户名'), 'lixiaoyan')
      await fill(p.getByLabel('姓名'), '李晓燕')
      await fill(p.getByLabel('密码', { exact: true }), password)
      await click(p.getByLabel('就是这个人'))
      await look(p, 'one-administrator')
      await click(button(p, '完成设置'))
      await p.evaluate(() => { window.print = () => undefined })
      await click(button(p, '打印'))
      clicks++ // in the browser's print dialog
      await click(button(p, '已打印，进入系统'))
      await fill(p.getByLabel('6 位动态码'), appCode(await p.locator('.secret').innerText()))
      await click(button(p, '启用'))
      await click(p.getByLabel('我已保存好备用码'))
      await click(button(p, '完成'))
      await p.waitForURL('**/app/start')
      const director = await get('/director')
      assert(director.user === director.candidates[0].id, `the clerk is not the director: ${JSON.stringify(director)}`)
    })

    await test('one page takes the sheets of villages, stations and staff', async () => {
      await accessible(p, 'the start page')
      await pick(p.locator('.move input[type=file]'), sheets)
      clicks += 2 + sheets.length // the button, each file in the browser's dialog, and Open
      const bring = p.getByRole('button', { name: /^导入 \d+ 个清单/ })
      await until('the sheets are tried', () => bring.isEnabled())
      await look(p, 'start-sheets')
      await click(bring)
      await p.getByText('现在就可以接电话').waitFor()
      await settled(p)
      await look(p, 'start-done')
      const units = (await get('/organisations')).items
      const counts = ['village', 'station'].map((level) => units.filter((unit) => unit.level === level).length)
      assert(counts.join() === '24,9', `villages and stations: ${counts}`)
      const clerks = (await get('/accounts')).items.filter((account) => account.name === '李晓燕')
      assert(clerks.length === 1, `the clerk is there ${clerks.length} times`)
    })

    await test('the first call gets a topic and a unit, and stays on the desk, after at most 40 clicks', async () => {
      await click(p.getByRole('link', { name: '登记第一个来电' }))
      await fill(p.locator('#f-title'), '东溪村村口的路灯坏了三天了')
      const send = p.getByRole('button', { name: '登记并交城建办' })
      await send.waitFor()
      await look(p, 'first-call')
      await click(send)
      await p.waitForURL(/\/app\/r\//)
      console.log(`     from init to the first dispatched call: ${clicks} clicks`)
      assert(clicks <= 40, `${clicks} clicks`)
      const matter = await get(`/records/${p.url().split('/').pop()}`)
      const facts = [matter.fields.village.text, matter.topic_text, matter.holder_name].join()
      assert(facts === '东溪村,路灯,城建办', facts)
      await look(p, 'first-matter')
      await p.goto(`${url}/app`)
      await p.getByText('需电话联系').waitFor()
      await look(p, 'first-workbench')
      const menu = await p.locator('.side nav a').allInnerTexts()
      assert(menu.length <= 6, `the menu has ${menu}`)
    })

    await test('a leader is shown the login that the clerk gave them', async () => {
      await p.goto(`${url}/app/admin/accounts`)
      await p.locator('tr', { hasText: '方建国' }).getByRole('button', { name: '开通账号' }).click()
      await p.getByRole('dialog').getByRole('button', { name: '保存' }).click()
      await p.locator('.slip').waitFor()
      const [username, first] = await p.locator('.slip .code').allInnerTexts()
      const leader = await (await desk()).newPage()
      await firstSignIn(leader, url, username, first)
      await leader.getByRole('link', { name: '待我审批' }).first().click()
      await leader.getByText(/账号有 \d+ 项变动/).click()
      await leader.locator('.changes li', { hasText: '发给新的初始密码' }).getByText('方建国').waitFor()
      await accessible(leader, 'changes to accounts')
      await look(leader, 'account-changes')
      await button(leader, '已阅').click()
      await button(leader, '已阅').waitFor({ state: 'detached' })
    })

    await test('the clerk names another director, and themselves again only with a leader', async () => {
      const { username } = (await get('/accounts')).items.find((account) => account.name === '方建国')
      const card = p.locator('.director')
      await p.goto(`${url}/app/admin/accounts`)
      await choose(p, 'director', '方建国')
      await button(card, '确定').click()
      await button(card, '确定').waitFor({ state: 'detached' })
      await choose(p, 'director', '李晓燕')
      await card.getByLabel('用户名').fill(username)
      await card.locator('[type=password]').fill(password)
      await accessible(p, 'naming the director')
      await look(p, 'director')
      await button(card, '确定').click()
      await button(card, '确定').waitFor({ state: 'detached' })
      const { user, candidates } = await get('/director')
      assert(candidates.find((c) => c.id === user).name === '李晓燕', `the director is ${user}`)
    })

    await test('the duties are separated from the page Health', async () => {
      await p.goto(`${url}/app/admin/health`)
      await p.getByRole('link', { name: '分给三个人' }).click()
      for (const [post, name] of [['系统管理员', '甲一'], ['安全管理员', '乙二'], ['审计管理员', '丙三']]) {
        await p.getByLabel(post).fill(name)
        await p.keyboard.press('Enter')
        await p.locator('form', { hasText: post }).getByText(name).waitFor()
      }
      await look(p, 'duties')
      const [, username, first] = /用户名 (\S+?)，初始密码 (\S+?)。/.exec(await p.locator('form', { hasText: '安全管理员' }).innerText())
      const security = await (await desk()).newPage()
      await firstSignIn(security, url, username, first)
      await enrol(security, 'security')
      await security.goto(`${url}/app/admin/health`)
      await security.getByRole('link', { name: '分给三个人' }).click()
      await p.context().close()
      await button(security, '收回 李晓燕 的管理权限，只当值班员').click()
      await security.getByText('三个岗位已由不同的账号担任').waitFor()
    })
  } finally {
    await box.stop()
  }
}
