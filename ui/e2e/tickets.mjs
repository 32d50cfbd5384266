// A 12345 ticket from the hotline's table to the answer that goes back, without leaving the list.
import { today } from './clock.mjs'
import { effort } from './effort.mjs'
import { assert, person, until } from './kit.mjs'
import { picture } from './picture.mjs'

const table = (...rows) => ({
  name: '今日工单.csv', mimeType: 'text/csv', buffer: Buffer.from(['工单编号,诉求内容,所属村社,联系电话', ...rows].join('\n')),
})

export default async function ({ url, context, signIn, test }) {
  const desk = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'duty', '/app')
  const button = (name, within = desk) => within.getByRole('button', { name })
  const row = (text, page = desk) => page.locator('tbody tr', { hasText: text })
  const view = desk.getByRole('navigation').getByRole('link', { name: '12345 工单' })
  async function importFile(hands, file, label = /^导入 \d 行$/) {
    const [chooser] = await Promise.all([desk.waitForEvent('filechooser'), hands.click(desk.getByLabel('导入工单'))])
    await chooser.setFiles(file)
    await hands.click(button(label))
  }
  async function sendBack(hands) {
    const [file] = await Promise.all([desk.waitForEvent('download'), hands.click(button('回传答复（1）'))])
    assert(/^12345 热线-.*xlsx$/.test(file.suggestedFilename()), `the answers came as ${file.suggestedFilename()}`)
    await desk.getByText('答复表已下载，还没有送出').waitFor()
    await hands.click(button('表里的 1 件已交给对方'))
    await button('回传答复').waitFor({ state: 'detached' })
  }
  async function check(hands, text, answer) {
    await hands.click(button('核实并办结', row(text)))
    await desk.getByRole('dialog').getByText(answer).waitFor()
    await hands.press('Control+Enter')
    await row(text).waitFor({ state: 'detached' })
  }

  await test('tickets come in without a connected hotline, and answers go back once a leader agrees', async () => {
    await view.click()
    await importFile(await effort(desk), table('SX-0,问社保卡怎么补办（虚构）,,'))
    await row('问社保卡').waitFor()
    const [admin, leader] = [await person(url, 'sysadmin'), await person(url, 'leader')]
    const until = today(30)
    await admin('POST', '/systems', { name: '12345 热线', may: ['tickets'], source: 'hotline', sends: 'answers', pace: 600, until })
    await desk.reload()
    await desk.getByText('领导同意后才能回传答复').waitFor()
    const hotline = (await leader('GET', '/systems')).body.items.find((system) => system.settings.source === 'hotline')
    await leader('PUT', `/systems/${hotline.id}/approval`, { agreed: true, seen: hotline.version })
    await desk.goto(`${url}/app`)
  })

  await test('the desk answers a ticket itself in 3 forms and 8 clicks', async () => {
    await view.waitFor()
    const hands = await effort(desk)
    await hands.click(view)
    await importFile(hands, table('SX-1,问医保缴费时间（虚构）,枫源村,13905850777'))
    await hands.click(button('答复', row('问医保缴费时间')))
    await until('the cursor is in the answer', () => desk.evaluate(() => document.activeElement?.id === 'f-result'))
    await hands.type('已电话告知')
    await hands.press('Control+Enter')
    await check(hands, '问医保缴费时间', '已电话告知')
    await sendBack(hands)
    await hands.atMost('12345 ticket, answered by the desk', { forms: 3, clicks: 8 })
  })

  await test('a ticket goes to a unit and back in 4 forms and 8 clicks, and its answer waits on the workbench', async () => {
    const station = await signIn(await context(), 'station', '/app')
    await station.locator('.queue').waitFor()
    const [hands, stationHands] = [await effort(desk), await effort(station)]
    await importFile(hands, table('SX-2,桥头路灯不亮（虚构）,枫源村,13905850778', 'SX-3,邻居深夜吵架（虚构）,乐山村,'))
    await button('交综合执法队', row('桥头路灯不亮')).waitFor()
    await picture(desk, 'tickets')
    await hands.click(button('交综合执法队', row('桥头路灯不亮')))
    await desk.getByRole('dialog').getByText('承办单位看不到来件原文').waitFor() // The desk confirms what the unit reads.
    await hands.press('Control+Enter')
    await stationHands.click(button('签收', row('桥头路灯不亮', station)))
    await station.mouse.move(0, 0) // Rows keep their places under the pointer.
    await stationHands.click(button('报结果', row('桥头路灯不亮', station)))
    await station.getByRole('dialog').getByText('热线').first().waitFor()
    await station.locator('#f-result:focus').fill('已更换灯泡')
    await stationHands.press('Control+Enter')
    await check(hands, '桥头路灯不亮', '已更换灯泡')

    const colleague = await signIn(await context(), 'duty2', '/app')
    await row('1 件答复待回传', colleague).getByRole('link', { name: '回传答复' }).click()
    await button('回传答复（1）', colleague).waitFor()
    await colleague.goBack()
    await sendBack(hands)
    await colleague.reload()
    await row('邻居深夜吵架', colleague).waitFor()
    assert(!(await row('答复待回传', colleague).count()), 'an answer that was handed in still waits')
    await hands.atMost('12345 ticket through a unit, at the desk', { forms: 3, clicks: 6 })
    await stationHands.atMost('12345 ticket through a unit, at the unit', { forms: 1, clicks: 2 })
    await Promise.all([station, colleague].map((page) => page.context().close()))
  })

  await test('a row that cannot be imported is named, and the same ticket is not doubled', async () => {
    await importFile(await effort(desk), table('SX-1,问医保缴费时间（虚构）,枫源村,13905850777', ',没有编号,,'), /^跳过有错误的 1 行/)
    await desk.getByRole('dialog').getByText('新工单 0，补充 0，已有 1，失败 1').waitFor()
    await desk.getByRole('dialog').getByText('第 3 行').waitFor()
    await desk.keyboard.press('Escape')
  })
}
