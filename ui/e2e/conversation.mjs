// The desk, a unit and a grid member talk on one matter: mentions, photos, templates, telephones, and a phone without a signal.
import { accessible } from './accessible.mjs'
import { effort } from './effort.mjs'
import { assert, choose, offered, person, settled, until } from './kit.mjs'
import { pocket, signInAt } from './line.mjs'
import { look, picture } from './picture.mjs'

async function say(p, text) {
  await p.locator('#message').fill(text)
  await p.getByRole('button', { name: '发送', exact: true }).click()
  await until('the box is empty', async () => !(await p.locator('#message').inputValue()))
}

export default async function ({ url, context, signIn, test }) {
  const duty = await person(url, 'duty')
  const units = (await duty('GET', '/organisations')).body.items
  const unitOf = async (login) => {
    const { grants } = (await (await person(url, login))('GET', '/session')).body
    return units.find((o) => o.code === grants[0].organisation)
  }
  const [police, village] = [await unitOf('police'), await unitOf('village')]
  const fields = { type: '02', scale: '01', village: village.code, reporter_name: '赵建国', reporter_phone: '13905850123' }
  async function register(more) {
    const { status, body } = await duty('POST', '/records', { kind: 'event', step: 'register', fields: { ...fields, ...more } })
    assert(status < 300, JSON.stringify(body))
    return body
  }
  await register({ title: '宅基地界址争议' })
  const { id } = await register({ title: '邻居砌墙吵架要动手', urgency: 'urgent', content: '邻居在巷道上砌墙，两家吵起来了，对方拿着铁锹。' })
  await duty('POST', `/records/${id}/steps/dispatch`, { inputs: { to: police.code }, wording: '邻居砌墙吵架要动手，有人拿着铁锹。' })
  await duty('POST', `/records/${id}/steps/copy`, { inputs: { targets: [village.code] } })
  const desk = await signIn(await context(), 'duty', `/app/r/${id}`)
  await desk.setViewportSize({ width: 1366, height: 768 })

  await test('the caller, the handler and the village are one click away, and there is one main button', async () => {
    await desk.locator('.person a[href="tel:13905850123"]').waitFor()
    await desk.locator('.earlier', { hasText: '宅基地界址争议' }).waitFor()
    for (const part of ['承办', '属地']) await desk.locator('.phones p', { hasText: part }).locator('a[href^="tel:"]').first().waitFor()
    assert((await desk.locator('article .btn.main:not(.details)').allInnerTexts()).join().trim() === '催办', 'the main button is not 催办')
    assert((await desk.locator('.actions .btn:not(.details)').count()) <= 4, 'more than three buttons beside the menu')
  })

  await test('a mention reaches the inbox of a unit, and whoever may not read the matter is neither offered nor reached', async () => {
    await desk.locator('#message').pressSequentially('@调解')
    await desk.getByText('能看这一件的人里没有这个名字').waitFor()
    await say(desk, '@寿德明 请看一下')
    await desk.locator('.outcome', { hasText: '没有提醒到寿德明' }).waitFor()
    await desk.locator('#message').pressSequentially('@pcs')
    await desk.keyboard.press('Enter')
    await desk.keyboard.insertText('对方手里有铁锹，注意安全。')
    await desk.keyboard.press('Control+Enter')
    await desk.locator('.mentions', { hasText: `已提醒${police.name}` }).waitFor()
    const unit = await person(url, 'police')
    const mentions = async () => (await unit('GET', '/inbox')).body.groups.flatMap((g) => g.rows)
      .filter((row) => row.record?.id === id && row.news?.unread)
    assert((await mentions()).length === 1, 'the unit has no row')
    await unit('GET', `/records/${id}/conversation`)
    assert(!(await mentions()).length, 'the mark stays after reading')
    await desk.locator('.mentions', { hasText: '已读' }).waitFor()
  })

  await test('a draft survives a reload, becomes a template, and goes out with a pasted photo', async () => {
    await desk.locator('#message').fill('村干部已在路上。')
    await until('the draft is kept', async () => JSON.stringify((await duty('GET', '/drafts')).body).includes('村干部已在路上'))
    await desk.reload()
    await until('the draft is back', async () => (await desk.locator('#message').inputValue()) === '村干部已在路上。')
    await desk.getByRole('button', { name: '常用语' }).click()
    await desk.getByRole('button', { name: /存为本单位常用语/ }).click()
    await desk.locator('.phrases .own').waitFor()
    await desk.locator('#message').fill('')
    await desk.getByRole('button', { name: '常用语' }).click()
    await desk.getByRole('button', { name: '村干部已在路上。', exact: true }).click()
    await desk.locator('#message').evaluate(async (field) => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 240 })
      Object.assign(canvas.getContext('2d'), { fillStyle: '#9db08c' }).fillRect(0, 0, 320, 240)
      const clipboardData = new DataTransfer()
      clipboardData.items.add(new File([await new Promise((done) => canvas.toBlob(done))], 'image.png', { type: 'image/png' }))
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
    })
    await desk.getByRole('button', { name: '发送', exact: true }).click()
    await desk.locator('.bubble', { hasText: '村干部已在路上' }).locator('.gallery img').waitFor()
  })

  await test('a phone without a signal keeps a message, and it arrives with its mention', async () => {
    const phone = await (await context(pocket)).newPage()
    await phone.setViewportSize(pocket.viewport)
    await phone.goto(`${url}/m#r/${id}`)
    await signInAt(phone, 'village')
    await phone.locator('#message').waitFor()
    await accessible(phone, 'a matter on the phone')
    await settled(phone)
    await phone.context().setOffline(true)
    await say(phone, '@枫桥镇 已经劝开，人都没有受伤。')
    await phone.locator('.outcome', { hasText: '有信号后发出' }).waitFor()
    await phone.context().setOffline(false)
    await desk.locator('.timeline li', { hasText: '已经劝开' }).locator('.mentions', { hasText: '枫桥镇' }).waitFor()
    await phone.context().close()
  })

  await test('the box stays in view, axe finds nothing, and the audit has one entry for all these visits', async () => {
    await picture(desk, 'matter')
    for (const [width, height] of [[1366, 768], [683, 384]]) {
      await desk.setViewportSize({ width, height })
      const box = await desk.locator('.message-box').boundingBox()
      assert(width < 1000 || box.y + box.height <= height, `the box ends at ${box.y + box.height}`)
      assert(await desk.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `the page is wider than ${width} px`)
    }
    await desk.setViewportSize({ width: 1366, height: 768 })
    await accessible(desk, 'a matter')
    const me = (await duty('GET', '/session')).body.user.id
    const { body } = await (await person(url, 'auditor'))('GET', '/audit?limit=200')
    const opened = body.items.filter((e) => e.object === id && JSON.stringify(e).includes(me))
      .filter((e) => ['open_matter', 'reveal'].includes(e.action))
    assert(opened.length === 1, `${opened.length} entries`)
  })

  await test('a value is corrected where it stands, by keyboard too', async () => {
    await desk.getByTitle('更正发生村（社区）').press('Enter')
    await choose(desk, 'f-village', '枫源村')
    await look(desk, 'correction')
    await desk.keyboard.press('Control+Enter')
    await desk.locator('.facts').getByRole('button', { name: '枫源村' }).waitFor()
  })

  await test('the leader answers a request in its banner, and a village passes a matter to a grid', async () => {
    const path = `/records/${(await register({ title: '村口路灯不亮', type: '01' })).id}`
    const cadre = await person(url, 'village')
    await duty('POST', `${path}/steps/dispatch`, { inputs: { to: village.code }, wording: '村口路灯不亮' })
    const { actions } = (await cadre('POST', `${path}/steps/sign`, {})).body
    const inputs = Object.fromEntries(actions.find((a) => a.step === 'ask_extension').asks.map((ask) => [ask.key, ask.value]))
    await cadre('POST', `${path}/steps/ask_extension`, { inputs: { ...inputs, reason: 'complex' }, note: '灯杆要订货' })
    const leader = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'leader', path.replace('/records', '/app/r'))
    const banner = leader.locator('.request', { hasText: '灯杆要订货' })
    await banner.getByRole('button', { name: '不同意申请' }).waitFor()
    await offered(leader, '抄告')
    await look(leader, 'request')
    const hands = await effort(leader)
    await leader.keyboard.press('Escape')
    await hands.click(banner.getByRole('button', { name: '同意延期' }))
    await hands.click(leader.locator('.step .send'))
    await banner.waitFor({ state: 'detached' })
    await hands.atMost('grant more time', { forms: 1, clicks: 2 })

    const phone = await (await context(pocket)).newPage()
    await phone.context().addCookies(cadre.cookies)
    await phone.goto(url + path.replace('/records', '/m#r'))
    await (await offered(phone, '交网格办理')).click()
    await phone.locator('.units button', { hasText: '网格' }).first().click()
    await phone.locator('.undo-notice', { hasText: /已交.*网格/ }).waitFor()
  })
}
