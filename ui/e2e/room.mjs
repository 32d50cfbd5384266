// The wall as its administrator sets it up: paired by six digits, arranged by dragging.
import { assert, person, until } from './kit.mjs'

const look = (page, name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/${name}.png`, fullPage: true })

export async function roomTests({ url, password, context, test }) {
  const admin = await person(url, 'sysadmin')
  const wall = await (await context({ viewport: { width: 1920, height: 1080 } })).newPage()
  const desk = await (await context()).newPage()

  await test('six digits make a screen the wall of the room, which names those on duty until visitors come', async () => {
    await wall.goto(`${url}/wall`)
    const code = await until('six digits', async () => (await wall.locator('.code').innerText()).match(/\d{3} \d{3}/)?.[0])
    await look(wall, 'wall-pairing')
    await desk.goto(`${url}/app/admin/displays`)
    await desk.fill('input[autocomplete=username]', 'sysadmin')
    await desk.fill('input[type=password]', password)
    await desk.keyboard.press('Enter')
    await desk.locator('.name input').fill('值班室')
    await desk.getByLabel('大屏上的六位数字').fill('12')
    await desk.keyboard.press('Enter')
    await desk.getByText('没有屏幕在显示这六位数字').first().waitFor()
    await desk.getByLabel('大屏上的六位数字').fill(code)
    await desk.keyboard.press('Enter')
    await wall.locator('.duty', { hasText: '138 0001 0012' }).waitFor()
    assert(!wall.url().includes('token'), 'the token stands in the address')
    await wall.keyboard.press('ArrowRight')
    await wall.locator('.incident', { hasText: '山脚处有烟雾' }).waitFor()

    const { id } = (await admin('GET', '/displays')).body.items.find((d) => d.name === '值班室')
    await admin('PUT', `/displays/${id}/layout`, { layout: 'visitor' })
    await until('nothing of staff or emergency', async () => !/方国栋|138|烟雾/.test(await wall.locator('body').innerText()))
    await admin('PUT', `/displays/${id}/layout`, { layout: 'normal' })
  })

  await test('pages are dragged into their order, seen as they will be, and put back with one press', async () => {
    await wall.reload()
    await wall.locator('h1', { hasText: '此刻' }).waitFor()
    const chip = (name) => desk.locator('.layouts .chips li', { hasText: name }).first()
    await chip('本周').dragTo(chip('此刻'))
    await chip('本周').getByRole('button').first().click()
    const preview = desk.frameLocator('.layouts iframe')
    await preview.locator('.week .chart').waitFor()
    await chip('三率').getByRole('button').last().click()
    await until('the preview follows', async () => !(await preview.locator('.rates').count()))
    await look(desk, 'wall-arranged')
    assert(await wall.locator('h1', { hasText: '此刻' }).count(), 'the wall changed before it was saved')
    await desk.locator('.layouts').getByRole('button', { name: '保存' }).click()
    await wall.locator('h1', { hasText: '本周' }).waitFor()
    await desk.getByRole('button', { name: '退回上一次' }).click()
    await wall.locator('h1', { hasText: '此刻' }).waitFor()
  })
  await Promise.all([wall.context().close(), desk.context().close()])
}
