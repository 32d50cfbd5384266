// What comes from outside reaches the desk whole, and goes no further than the desk lets it.
import { today } from './clock.mjs'
import { acknowledgeAll, assert, person, until } from './kit.mjs'
import { formIsOldEnough } from './outsiders.mjs'

const look = (page, name) => process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/${name}.png`, fullPage: true })
const phone = { viewport: { width: 390, height: 844 } }

export default async function ({ url, window, context, signIn, test }) {
  const [sysadmin, leader, ...officers] = await Promise.all(['sysadmin', 'leader', 'duty', 'duty2'].map((who) => person(url, who)))
  const find = async (who, words) => (await who('GET', '/records?queue=all&kind=event&limit=30')).body.items
    .find((r) => r.title?.includes(words))
  const village = (await leader('GET', '/organisations')).body.items.find((o) => o.name === '天竺社区').code
  const citizen = await (await context(phone)).newPage()
  const send = async () => {
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: '提交' }).click()
  }
  await until('the portal is connected', async () => (await sysadmin('GET', '/window')).body.heard > 0)

  await test('a confidential report keeps its photo, waits at the desk, and the village gets no name unasked', async () => {
    await citizen.goto(window)
    const photo = await citizen.screenshot()
    await citizen.getByRole('link', { name: '反映问题' }).click()
    await citizen.getByLabel('什么事').fill('村口的路修了半年还没好')
    await citizen.getByLabel('请保密').check()
    await citizen.getByLabel('照片').setInputFiles({ name: 'road.png', mimeType: 'image/png', buffer: photo })
    await citizen.getByLabel('称呼').fill('夏侯明远')
    await citizen.getByLabel('电话').fill('不知道')
    await send()
    await citizen.getByRole('link', { name: '电话号码好像不对' }).click()
    await citizen.locator('[name=phone]:focus').waitFor()
    await look(citizen, 'outside-form')
    await citizen.getByLabel('电话').fill('13412340017')
    await send()
    await citizen.getByText('四个词', { exact: true }).waitFor()

    let row, reader
    await until('the officer on shift has it', async () => {
      for (reader of [0, 1]) if ((row = await find(officers[reader], '村口的路'))) return true
    })
    assert((await leader('GET', `/records/${row.id}`)).status === 404, 'a leader reads a held report')
    const desk = await signIn(await context(), ['duty', 'duty2'][reader], `/app/r/${row.id}`)
    await desk.getByText('暂时只有指定的知悉人员能看').waitFor()
    await until('the photo arrives', async () => (await officers[reader]('GET', `/records/${row.id}`)).body.files.length === 1)
    await look(desk, 'outside-held')
    await desk.getByRole('button', { name: '解除保密' }).click()
    await desk.getByRole('dialog').getByRole('button', { name: '解除保密' }).click()
    await desk.getByRole('button', { name: '受理', exact: true }).waitFor()
    await officers[reader]('POST', `/records/${row.id}/steps/accept`, {})
    await officers[reader]('POST', `/records/${row.id}/steps/dispatch`, { inputs: { to: village } })

    const cadre = await signIn(await context(phone), 'village', `/m/#r/${row.id}`)
    await cadre.getByText('反映人的姓名和电话由综治中心保管').waitFor()
    assert(!/夏|0017/.test(await cadre.locator('main').innerText()), 'the village sees the reporter')
    assert(!/半年/.test(await cadre.locator('main').innerText()), 'the village reads the report itself')
    await desk.getByRole('button', { name: '转述给承办单位' }).click()
    const wording = desk.getByLabel('给承办单位看的内容')
    assert(await wording.inputValue() === '村口的路修了半年还没好', 'the form proposes no wording')
    await wording.fill('村口道路施工拖得太久')
    await look(desk, 'outside-wording')
    await desk.getByRole('dialog').getByRole('button', { name: '转述给承办单位' }).click()
    await cadre.getByText('村口道路施工拖得太久').first().waitFor()
    await look(cadre, 'outside-village')
    await desk.getByRole('button', { name: '提供姓名和电话' }).waitFor()
    await look(desk, 'outside-release')
    await desk.getByRole('button', { name: '提供姓名和电话' }).click()
    await desk.getByRole('dialog').getByRole('button', { name: '提供姓名和电话' }).click()
    await cadre.getByText('0017').first().waitFor()
  })

  await test("a second report after the browser's Back button arrives", async () => {
    await citizen.goto(window)
    await citizen.getByRole('link', { name: '反映问题' }).click()
    for (const text of ['东头的井盖丢了', '西头闻到煤气味']) {
      await citizen.getByLabel('什么事').fill(text)
      await send()
      await citizen.waitForURL(/\/receipt\?/) // The browser cannot go back while the receipt is still loading.
      await until(`${text} arrives`, () => find(leader, text))
      await citizen.goBack()
    }
  })

  await test('a river that rises to red is red at the desk, on the wall and on top of the portal', async () => {
    const until90 = today(90)
    const { key } = (await sysadmin('POST', '/systems', { name: '水位站', may: ['alarms'], pace: 600, until: until90 })).body
    const fields = { title: '枫溪江水位站', device: 'SW-7', type: 'water', village, unit: '米', blue: '10', red: '13', proposes: 'flood' }
    await officers[0]('POST', '/records', { kind: 'sensor', fields })
    const gauge = async (value) => (await fetch(`${url}/api/v1/door/alarms`, {
      method: 'POST',
      headers: { Authorization: `Bearer ${key}`, 'Content-Type': 'application/json' },
      body: JSON.stringify({ device: 'SW-7', value, battery: 80 }),
    })).json()
    await acknowledgeAll(officers[0]) // The smell of gas still rings.
    const { id } = await gauge('10.2')
    const desk = await signIn(await context(), 'duty', `/app/r/${id}`)
    await desk.getByRole('heading', { name: '枫溪江水位站蓝色预警' }).waitFor()
    await gauge('13.8')
    await desk.getByRole('heading', { name: '枫溪江水位站红色预警' }).waitFor()
    await look(desk, 'outside-red')

    const wall = await (await context({ viewport: { width: 1920, height: 1080 } })).newPage()
    await wall.goto(new URL((await sysadmin('POST', '/displays', { name: '值班室', room: true })).body.url, url).href)
    await wall.getByText('枫溪江水位站红色预警').first().waitFor()
    await look(wall, 'outside-wall')

    await desk.getByRole('button', { name: '起草给群众的预警' }).click()
    await desk.getByRole('heading', { name: /水位红色预警/ }).waitFor()
    await leader('POST', `/records/${desk.url().split('/').pop()}/steps/publish`, {})
    await until('the warning is the first thing on the portal', async () => {
      await citizen.goto(window)
      return /红色预警/.test(await citizen.locator('main a').first().innerText())
    })
    await look(citizen, 'outside-warning')
  })

  await test('the open phone of a disabled account empties itself', async () => {
    const { id } = (await (await person(url, 'grid'))('GET', '/session')).body.user
    const pocket = await signIn(await context(phone), 'grid', '/m/')
    const keepsMatters = () => pocket.evaluate(async () => {
      const request = (r) => new Promise((done) => { r.onsuccess = () => done(r.result) })
      for (const { name } of await indexedDB.databases()) {
        const db = await request(indexedDB.open(name))
        const keys = db.objectStoreNames.contains('pack') ? await request(db.transaction('pack').objectStore('pack').getAllKeys()) : []
        db.close()
        if (keys.includes('bench')) return true
      }
      return false
    })
    await until('the phone keeps its matters', keepsMatters)
    await (await person(url, 'secadmin'))('POST', `/accounts/${id}/disable`, {})
    await until('the phone drops them', async () => !(await keepsMatters()))
    await pocket.locator('input[type=password]').waitFor()
    await look(pocket, 'outside-disabled')
  })
}
