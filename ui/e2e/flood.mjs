// One flood as the desk, the leader's phone, the county and the wall show it side by side, with a handover in the middle.
import { startCounty } from './boxes.mjs'
import { acknowledgeAll, handOver, onDuty, take } from './handover.mjs'
import { assert, until } from './kit.mjs'
import { phone, staff } from './outsiders.mjs'
import { look } from './picture.mjs'

export const startsItsBoxes = true

export default async function ({ data, port, password, context, test }) {
  const { county, fengqiao } = await startCounty(data, port)
  async function open(url, username, path, options) {
    const p = await (await context(options)).newPage()
    await p.goto(url + path)
    await p.fill('input[autocomplete=username]', username)
    await p.fill('input[type=password]', password)
    await p.keyboard.press('Enter')
    await p.waitForSelector('.page, .phone')
    return p
  }
  const [leaves, comes] = await onDuty(fengqiao)
  const [duty, grid, village] = await Promise.all([leaves, 'grid', 'village'].map((username) => staff(fengqiao, username)))
  const desk = await open(fengqiao, leaves, '/app/duty/now')
  const leader = await open(fengqiao, 'leader', '/m#now', phone)
  const above = await open(county, 'duty', '/app/duty/now')
  const wall = await open(fengqiao, leaves, '/app', { viewport: { width: 1920, height: 1080 } })
  await wall.goto(`${fengqiao}/wall`)

  /** Waits until the pages have a line of the summary, without being reloaded. */
  const allSay = (line, pages = { desk, leader, above }) => Promise.all(Object.entries(pages).map(([name, p]) =>
    until(`${name} says ${line}`, async () => (await p.locator('.summary li').allInnerTexts()).some((text) => line.test(text)))))
  const lookAtAll = (moment) =>
    Promise.all(Object.entries({ desk, leader, above, wall }).map(([name, p]) => look(p, `flood-${moment}-${name}`)))
  let response

  await test('a flood has the same counts at the desk, on the leader’s phone, at the county and on the wall', async () => {
    const [home, station] = await Promise.all(['village', 'station'].map(async (username) =>
      (await (await staff(fengqiao, username))('GET', '/session')).grants[0].organisation))
    const tasks = { 'tasks/0/task': '转移危险区人员', 'tasks/0/units': [home, station], 'tasks/1/task': '停工、停课' }
    const fields = { title: '溪边进水', plan: 'flood', level: '2', village: home, ...tasks }
    response = (await duty('POST', '/records', { kind: 'incident', fields })).id
    const { zones } = await duty('GET', `/evacuations?record=${response}`)
    await duty('POST', '/evacuations', { record: response, zones: [zones.find((z) => z.title.includes('溪边低洼区')).id] })
    await village('POST', `/records/${response}/steps/sign`, { inputs: { item: 0 } })
    const [list] = (await grid('GET', '/evacuations/mine')).items
    for (const [line, state] of ['moved', 'refused'].entries()) {
      await grid('POST', `/evacuations/${list.id}/ticks`, { id: `flood-tick-${line}`, line, state, at: Date.now() })
    }
    await allSay(/^应急响应 1 起$/)
    await allSay(/^任务 2 项：完成 0，未签收 1，/)
    await allSay(/1 户不肯走、2 户未上门/, { desk, leader })
    await allSay(/^召集 \d+ 人：已到 1，/)
    await until('the wall counts the people as the desk does', async () => {
      const line = await desk.locator('.summary li', { hasText: '召集' }).innerText()
      return (await wall.locator('.turnout b').allInnerTexts()).join() === line.match(/\d+/g).slice(1).join()
    })
    await wall.locator('.incident li', { hasText: '未签收' }).waitFor()
    await wall.getByText(/1 户不肯走、2 户未上门/).waitFor()
    await lookAtAll('begun')
  })

  await test('a cry for help is named on a small wall, beside the households that are still there', async () => {
    await wall.setViewportSize({ width: 1366, height: 768 })
    const lamp = await grid('POST', '/records', { kind: 'event', fields: { title: '路灯不亮', type: '01' } })
    await grid('POST', `/records/${lamp.id}/steps/note`, { note: '电工触电昏迷了' })
    await wall.locator('.incident strong', { hasText: '可能有人遇险' }).waitFor()
    await wall.locator('.inside', { hasText: /1 户不肯走、2 户未上门.*已到 1/s }).waitFor()
    await look(wall, 'flood-cry-wall')
    await duty('POST', `/records/${lamp.id}/steps/false_alarm`, {})
    await wall.setViewportSize({ width: 1920, height: 1080 })
  })

  await test('the response’s page and the phone give each person one state, also after a call-out has ended', async () => {
    const { items, people } = await duty('GET', `/callouts?record=${response}`)
    await duty('POST', `/callouts/${items.find((c) => c.title.includes('转移')).id}/end`, {})
    await desk.goto(`${fengqiao}/app/r/${response}`)
    await desk.locator('.callout').getByText('已结束').waitFor()
    assert(await desk.locator('.callout details .person').count() === people.length, 'somebody is listed twice')
    await until('the page counts who is there', async () => (await desk.locator('.turnout b').first().innerText()) === '1')
    await look(desk, 'flood-people')
    const inField = await open(fengqiao, 'grid', '/m', phone)
    await inField.getByText('您的状态：已到').waitFor()
    assert(!(await inField.locator('.summons').count()), 'the phone wants another answer')
    await look(inField, 'flood-own-state')
  })

  await test('the handover in the middle of it has those counts, and its print the households', async () => {
    await desk.goto(`${fengqiao}/app/duty`)
    await acknowledgeAll(desk)
    await handOver(desk, '溪边低洼区还有人没有走。')
    const next = await open(fengqiao, comes, '/app/duty')
    await allSay(/^任务 2 项：完成 0，未签收 1，/, { next })
    await allSay(/1 户不肯走、2 户未上门/, { next })
    await look(next, 'flood-handover')
    const shift = await next.getByRole('link', { name: '班次详情' }).getAttribute('href')
    await take(next)
    const paper = await next.request.get(`${fengqiao}/api/v1/records/${shift.split('/').pop()}/papers/handover`)
    assert((await paper.text()).includes('1 户不肯走、2 户未上门'), 'the print lacks the households')
    await desk.goto(`${fengqiao}/app/duty/now`)
  })

  await test('the leader ends it on the phone in sight of who is still there, and they stay at the desk', async () => {
    await leader.getByRole('link', { name: /溪边进水/ }).first().click()
    await leader.getByRole('button', { name: /^更多操作/ }).click()
    await leader.getByRole('button', { name: '终止响应' }).click()
    const dialog = leader.locator('dialog', { hasText: '1 户不肯走' })
    await dialog.locator('.still').getByText(/2号/).waitFor()
    await look(leader, 'flood-end-phone')
    for (const field of await dialog.locator('[required]').all()) await field.fill('村主任接着办')
    await dialog.getByRole('button', { name: '终止响应' }).click()
    await Promise.all([desk, above].map((p) => p.locator('.summary li', { hasText: '应急响应' }).waitFor({ state: 'detached' })))
    await wall.getByText(/户不肯走/).waitFor({ state: 'detached' })
    await desk.getByText(/待确认人员安全.*1 户不肯走/).first().waitFor()
    await lookAtAll('ended')
  })
}
