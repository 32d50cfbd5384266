// A call, a 12345 ticket or an application becomes the right kind of matter, and the outcome goes back the way that it came.
import { today } from './clock.mjs'
import { effort } from './effort.mjs'
import { act, assert, choose, person, until } from './kit.mjs'
import { formIsOldEnough, readReceipt } from './outsiders.mjs'
import { look, picture } from './picture.mjs'

export default async function ({ url, window, context, signIn, test }) {
  const [duty, mediator, officer, admin, leader, justice] = await Promise.all(
    ['duty', 'mediator', 'petition', 'sysadmin', 'leader', 'justice'].map((name) => person(url, name)))
  const desk = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'duty', '/app')
  const citizen = await (await context({ viewport: { width: 390, height: 844 }, javaScriptEnabled: false })).newPage()
  await until('the portal is connected', async () => (await admin('GET', '/window')).body.heard > 0)

  async function step(who, id, name, body = {}) {
    const answer = await who('POST', `/records/${id}/steps/${name}`, body)
    assert(answer.status === 200, `${name}: ${answer.status} ${JSON.stringify(answer.body)}`)
    return answer.body
  }
  async function find(who, kind, title) {
    const address = `/records?queue=all&kind=${kind}&limit=20`
    const rows = async () => (await who('GET', address)).body.items.filter((r) => r.title?.startsWith(title))
    await until(`${kind} ${title} is there`, async () => (await rows()).length === 1)
    return (await rows())[0]
  }
  const reads = (given, text) => readReceipt(citizen, window, given, text)
  async function send(button = '提交') {
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: button }).click()
  }
  async function receipt() {
    const [number, words] = await Promise.all(['.number', '.words'].map((c) => citizen.locator(c).innerText()))
    return { number, words }
  }

  await test('a call becomes a mediation case with one press, and its receipt shows the case and the result', async () => {
    const fields = {
      title: '两家为排水沟吵架（虚构）', type: '02', scale: '01', content: '雨水流进院子，两家吵了三天',
      reporter_name: '骆试一', reporter_phone: '13905850661', 'people/0/name': '陈试二',
    }
    const { body: event } = await duty('POST', '/records', { kind: 'event', step: 'register', fields })
    const { body: given } = await duty('POST', `/records/${event.id}/receipt`)
    await desk.goto(`${url}/app/r/${event.id}`)
    const press = desk.getByRole('button', { name: '转为调解案件', exact: true })
    await press.waitFor()
    await picture(desk, 'conversion')
    const hands = await effort(desk)
    await hands.click(press)
    await hands.click(desk.locator('.step .send'))
    await desk.getByText('已转为调解案件，现在：待受理').waitFor()
    await hands.atMost('a call becomes a mediation case', { forms: 1, clicks: 2 })

    const page = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'mediator', '/app')
    await page.getByRole('link', { name: fields.title }).first().click()
    await page.getByText(`本件有结果后，自动办结并答复 ${event.number}`).waitFor()
    for (const known of ['骆试一', '陈试二', fields.content]) await page.getByText(known).first().waitFor()
    await page.locator('.message-box textarea').fill('周三上午九点到调解室来')
    await page.locator('.message-box').getByRole('checkbox').check()
    await page.keyboard.press('Control+Enter')
    await reads(given, '周三上午九点到调解室来')
    await citizen.getByText('已转为调解案件').waitFor()
    await citizen.getByText('补充情况或照片').click()
    await citizen.getByLabel('补充', { exact: true }).fill('周三要上班，能不能改周四')
    await send('提交补充')
    await page.getByText('能不能改周四').first().waitFor()

    const { id } = await find(mediator, 'mediation', fields.title)
    const consent = { 'parties/0/consent': 'given', 'parties/1/consent': 'given' }
    const me = (await mediator('GET', '/session')).body.user.id
    await step(mediator, id, 'accept', { fields: { ...consent, violence_check: 'none', assigned: [me] } })
    await step(mediator, id, 'fail', { fields: { end_reason: 'refuse', remedies: ['lawsuit'] } })
    // The end of the case shows first. The rating is offered once the box has closed the call, and the page does not reload itself.
    await reads(given, '您满意吗')
    await citizen.getByText('未能达成协议，已告知其他解决途径').first().waitFor()
    await desk.getByText('已办结').first().waitFor()
    await page.context().close()
  })

  await test('a 12345 ticket and its twin in the petition system get one answer', async () => {
    const limit = today(30)
    await admin('POST', '/systems', { name: '12345 热线', may: ['tickets'], source: 'hotline', sends: 'answers', pace: 600, until: limit })
    const hotline = (await leader('GET', '/systems')).body.items.find((system) => system.settings.source === 'hotline')
    await leader('PUT', `/systems/${hotline.id}/approval`, { agreed: true, seen: hotline.version })
    const words = '征地补偿款少发了两万元，要求补发（虚构）'
    const { body: petition } = await officer('POST', '/records', { kind: 'petition', fields: {
      title: words, content: words, channel: 'national', class: 'suggestion',
      'petitioners/0/name': '楼试三', 'petitioners/0/phone': '13905850662',
    } })
    await desk.goto(`${url}/app`)
    await desk.getByRole('navigation').getByRole('link', { name: '12345 工单' }).click()
    const [chooser] = await Promise.all([desk.waitForEvent('filechooser'), desk.getByLabel('导入工单').click()])
    await chooser.setFiles({ name: '工单.csv', mimeType: 'text/csv', buffer: Buffer.from(`工单编号,诉求内容,联系电话\nSX-9,${words},13905850662`) })
    await desk.getByRole('button', { name: '导入 1 行' }).click()
    // The bar of new arrivals links to the petition under the same words.
    await desk.locator('tbody').getByRole('link', { name: '征地补偿款少发' }).click()
    await desk.getByText('信访事项 · 内容相近').waitFor()
    const letters = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'petition', '/app')
    await letters.goto(`${url}/app/r/${petition.id}`)
    await letters.getByRole('button', { name: '请值班室并案' }).click()
    await letters.getByText('已提醒值班室').waitFor()
    await look(letters, 'twin')
    await letters.context().close()
    const hands = await effort(desk)
    await hands.click(desk.getByRole('button', { name: '对比' }))
    const dialog = desk.getByRole('dialog')
    await dialog.getByText('用同一个结果自动办结并答复').waitFor()
    await hands.click(dialog.locator('.btn.main'))
    await desk.getByText('已转为信访事项，现在').waitFor()
    await hands.atMost('two channels are joined', { forms: 1, clicks: 4 })

    await step(officer, petition.id, 'register')
    await step(officer, petition.id, 'accept', { fields: { accepted_on: today() } })
    await step(officer, petition.id, 'reply', { fields: { decision: 'support', reply: '差额已补发。', basis: '土地管理法', replied_on: today() } })
    await desk.getByText('已作为信访事项办理并答复。差额已补发。').first().waitFor()
    // That reply was written for the petitioner, so the desk reads it before the hotline gets it.
    await act(desk, '答复结果')
    await desk.getByRole('navigation').getByRole('link', { name: '12345 工单' }).click()
    await desk.getByRole('button', { name: '回传答复（1）' }).waitFor()
  })

  await test('an application at the portal arrives as its kind, and as no event', async () => {
    for (const [link, kind, type, who] of [
      ['申请调解', 'mediation', '邻里纠纷', mediator], ['法律咨询和援助', 'legal_aid', '劳动报酬', justice],
      ['请人代办', 'errand', '社保医保', duty],
    ]) {
      const text = `${link}的事（虚构）`
      await citizen.goto(window)
      await citizen.getByRole('link', { name: '申请办事' }).click()
      await citizen.getByRole('link', { name: link }).click()
      await citizen.getByLabel('哪一类').selectOption({ label: type })
      if (kind === 'mediation') await citizen.getByLabel('对方的姓名').fill('陈试五')
      await citizen.getByLabel('什么事').fill(text)
      await citizen.getByLabel('姓名', { exact: true }).fill('骆试四')
      if (kind === 'legal_aid') {
        await send()
        await citizen.getByRole('link', { name: '请留电话' }).waitFor()
      }
      await citizen.getByLabel('电话').fill('13905850663')
      await send()
      const given = await receipt()
      const row = await find(who, kind, text)
      const events = (await duty('GET', '/records?queue=all&kind=event&limit=20')).body.items
      assert(!events.some((r) => r.title?.startsWith(text)), `${kind} also came as an event`)
      await step(who, row.id, 'answer', { note: `收到${link}` })
      await reads(given, `收到${link}`)
    }
  })

  await test('the justice office finds legal aid from a call in its inbox, and passes it on', async () => {
    const fields = { title: '请律师追索赡养费（虚构）', type: '06', reporter_name: '骆试六', reporter_phone: '13905850666' }
    await step(duty, (await duty('POST', '/records', { kind: 'event', step: 'register', fields })).body.id, 'to_legal_aid')
    const page = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'justice', '/app')
    await page.getByRole('link', { name: fields.title }).first().click()
    await page.getByText('骆试六').first().waitFor()
    await act(page, '初审通过，转送')
    await page.getByText('已转县法律援助中心').first().waitFor()
    await look(page, 'legal-aid')
    await page.context().close()
  })

  await test('the petition officer gives a receipt, as the letter of acceptance promises', async () => {
    const page = await signIn(await context(), 'petition', '/app')
    const { body } = await officer('POST', '/records', { kind: 'petition', fields: {
      title: '来访反映修路（虚构）', content: '村道坑洼', channel: 'visit', class: 'suggestion',
    } })
    await page.goto(`${url}/app/r/${body.id}`)
    const [number, words] = await Promise.all([0, 1].map((n) => page.locator('.receipt dd').nth(n).innerText()))
    await reads({ number, words }, '承诺答复')
  })

  await test('a known caller is filled in, and a second demand becomes a matter of its own', async () => {
    const caller = { reporter_name: '骆试九', reporter_phone: '13905850669', village: '330681109002' }
    await duty('POST', '/records', { kind: 'event', step: 'register', fields: { title: '问医保报销（虚构）', type: '01', ...caller } })
    await desk.goto(`${url}/app/new/event`)
    await desk.fill('#f-title', '门口路灯不亮（虚构）')
    await desk.fill('#f-reporter_phone', caller.reporter_phone)
    await desk.keyboard.press('Tab')
    await until('name and village are filled in', async () => await desk.getByText('据上次来电').count() === 2)
    assert(await desk.inputValue('#f-reporter_name') === caller.reporter_name, 'another name was filled in')
    await look(desk, 'call-known')
    await desk.keyboard.type('骆师傅')
    assert(await desk.inputValue('#f-reporter_name') === '骆师傅', 'typing did not replace the proposed name')
    await choose(desk, 'f-type', '民生服务')
    await desk.click('#intake .save')
    await desk.waitForURL(/app\/r\//)
    await act(desk, '拆分诉求', async () => {
      await desk.fill('#f-content', '屋后垃圾没人清（虚构）')
      await choose(desk, 'f-type', '民生服务')
      await choose(desk, 'f-to', '综合执法队')
      await look(desk, 'split')
    })
    await desk.getByRole('link', { name: '屋后垃圾没人清' }).first().waitFor()
    await look(desk, 'split-done')
  })
}
