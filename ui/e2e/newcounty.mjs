// A county starts without a list of divisions: it is founded in the browser, and adds a township as it gives the token.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { bin, startBox } from './boxes.mjs'
import { assert, until } from './kit.mjs'
import { look } from './picture.mjs'

export const startsItsBoxes = true

const password = 'correct-horse-9'
const button = (p, name) => p.getByRole('button', { name, exact: true })
const tool = (dir, ...args) => execFileSync(bin, [...args, '--data', dir], { encoding: 'utf8', stdio: 'pipe' })

/** found walks the wizard; nameOffice fills in its second step. */
async function found(p, url, box, nameOffice) {
  const code = (await until('the setup code', () => /setup code: (\S+)/.exec(box.output())))[1]
  await p.goto(`${url}/setup`)
  await p.getByLabel('设置码').fill(code)
  await button(p, '下一步').click()
  await nameOffice()
  await button(p, '下一步').click()
  await p.getByText('三个人，互相制约').click()
  for (let i = 0; i < 3; i++) {
    await p.getByLabel('用户名').nth(i).fill(`admin${i}`)
    await p.getByLabel('姓名').nth(i).fill(`管理员${i}`)
    await p.getByLabel('密码', { exact: true }).nth(i).fill(password)
  }
  await p.getByText('三名管理员须使用两步验证').click()
  await p.getByRole('button', { name: '完成设置' }).click()
  await p.locator('.sheet').waitFor()
}

export default async function ({ root, port, context, test }) {
  await test('a county without a list of divisions takes in its first township', async () => {
    const dirs = ['bare-county', 'bare-town'].map((name) => join(root, name))
    const urls = dirs.map((_, i) => `http://127.0.0.1:${port + i}`)
    const browser = await context({ viewport: { width: 1366, height: 768 } })
    const [county, town, admin] = [await browser.newPage(), await browser.newPage(), await browser.newPage()]
    for (const dir of dirs) tool(dir, 'init', '--key-place', root)
    const boxes = dirs.map((dir, i) => startBox(['serve', '--data', dir, '--log', 'error'], port + i))
    try {
      await found(county, urls[0], boxes[0], async () => {
        await county.getByText('县中心', { exact: true }).click()
        await county.getByLabel('单位名称').fill('诸暨市')
        await county.getByLabel('单位代码').fill('330681')
        await look(county, 'wizard-county')
      })
      await found(town, urls[1], boxes[1], async () => {
        await town.getByLabel('单位名称').fill('枫桥镇')
        await town.getByLabel('单位代码').fill('330681')
        assert(await button(town, '下一步').isDisabled(), 'a township could be founded with the code of its county')
        await town.getByLabel('单位代码').fill('330681109')
      })
      tool(dirs[0], 'county', 'create', '--listen', `127.0.0.1:${port + 2}`)

      await admin.goto(`${urls[0]}/app/admin/county`)
      await admin.getByLabel('用户名').fill('admin0')
      await admin.getByLabel('密码', { exact: true }).fill(password)
      await admin.keyboard.press('Enter')
      await admin.getByLabel('乡镇（街道）名称').fill('枫桥镇')
      await admin.getByLabel('区划代码').fill('330681109')
      await look(admin, 'first-township')
      await button(admin, '开出入网码').click()
      tool(dirs[1], 'join', await admin.locator('.given .token').innerText())
      await until('the county has its township', () => tool(dirs[0], 'county', 'status').includes('枫桥镇'))

      await button(admin, '名单里没有').click()
      await admin.getByLabel('乡镇（街道）名称').fill('店口镇')
      await admin.getByLabel('区划代码').fill('330681104')
      await button(admin, '开出入网码').click()
      await admin.locator('.given', { hasText: '店口镇' }).waitFor()
    } finally {
      await browser.close()
      await Promise.all(boxes.map((box) => box.stop()))
    }
  })
}
