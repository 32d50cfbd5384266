// Somebody outside says what is wrong, on an old phone and without scripts; the desk
// has it at once, and the answer goes back without being typed twice.
import { act, assert, person, until } from './kit.mjs'
import { formIsOldEnough, readReceipt } from './outsiders.mjs'

const phone = { viewport: { width: 390, height: 844 }, javaScriptEnabled: false }
const picture = {
  name: 'IMG_0001.png',
  mimeType: 'image/png',
  buffer: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAABgAAAAYCAIAAABvFaqvAAAAH0lEQVR42mPQ' +
      'iFpAFcQwatCoQaMGjRo0atCoQQNvEABBoIyfqIUdAQAAAABJRU5ErkJggg==',
    'base64',
  ),
}

export default async function ({ url, window, context, signIn, test }) {
  await test('a citizen reports without an account, the desk has it, and the answer goes back', async () => {
    const sysadmin = await person(url, 'sysadmin')
    await until('the portal is connected', async () => (await sysadmin('GET', '/window')).body.heard > 0)
    const duty = await signIn(await context(), 'duty', '/app/')
    const citizen = await (await context(phone)).newPage()
    await citizen.goto(window)
    await citizen.getByRole('link', { name: '反映问题' }).click()
    await citizen.getByRole('group', { name: '现在有人有生命危险吗' }).getByLabel('没有').check()
    await citizen.getByLabel('什么事').fill('老桥的栏杆断了，小孩从那里上学。')
    await citizen.getByLabel('照片').setInputFiles(picture)
    await citizen.getByLabel('在哪个村').selectOption({ index: 1 })
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: '提交' }).click()
    await citizen.getByText('四个词', { exact: true }).waitFor()
    const [number, words] = await Promise.all(['.number', '.words'].map((c) => citizen.locator(c).innerText()))

    const officer = await person(url, 'duty')
    let row
    await until('the desk has it', async () => {
      const { body } = await officer('GET', '/records?queue=all&kind=event&limit=20')
      row = body.items.find((r) => r.title?.startsWith('老桥的栏杆断了'))
      return row
    })
    await duty.goto(`${url}/app/r/${row.id}`)
    await duty.getByText('小孩从那里上学').first().waitFor()
    await act(duty, '受理')
    const answered = await officer('POST', `/records/${row.id}/steps/reply`, { note: '今天下午去修，先拉了警戒线。' })
    assert(answered.status === 200, `answering: ${answered.status} ${JSON.stringify(answered.body)}`)

    await readReceipt(citizen, window, { number, words: words.replaceAll(' ', '') }, '今天下午去修')
    await citizen.getByText('补充情况或照片').click()
    await citizen.getByLabel('补充', { exact: true }).fill('西头也松了')
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: '提交补充' }).click()
    await duty.getByText('西头也松了').first().waitFor()
  })

  await test('a position is added with its accuracy, and a rough one is not', async () => {
    for (const [accuracy, words, point] of [[12, '已带上，误差约 12 米', '120.400000,29.780000'], [900, '误差约 900 米，没有带上', '']]) {
      const geolocation = { longitude: 120.4, latitude: 29.78, accuracy }
      const citizen = await (await context({ viewport: phone.viewport, permissions: ['geolocation'], geolocation })).newPage()
      await citizen.goto(window)
      await citizen.getByRole('link', { name: '反映问题' }).click()
      await citizen.getByRole('button', { name: '带上我现在的位置' }).click()
      await citizen.getByText(words).waitFor()
      assert((await citizen.locator('[name=point]').inputValue()) === point, `the point of a position that is good to ${accuracy} m`)
    }
  })

  await test('whoever telephones gets a receipt, whose link is in no address that is sent and can be revoked', async () => {
    const officer = await person(url, 'duty')
    const fields = { title: '巷口的水管漏水（虚构）', type: '01', source: 'phone' }
    const { body } = await officer('POST', '/records', { kind: 'event', step: 'register', fields })
    const duty = await signIn(await context(), 'duty', `/app/r/${body.id}`)
    const card = duty.locator('section', { hasText: '四个词' })
    const [number, words] = await Promise.all([0, 1].map((i) => card.locator('dd').nth(i).innerText()))
    const citizen = await (await context({ viewport: phone.viewport })).newPage()
    await readReceipt(citizen, window, { number, words }, '承诺办结')
    const link = await citizen.getByLabel('您的专用链接').inputValue()
    const sent = []
    citizen.on('request', (r) => sent.push(r.url(), r.headers().referer))
    await citizen.goto(window)
    await citizen.goto(link, { waitUntil: 'commit' })
    await citizen.getByText('承诺办结').waitFor()
    const keepsLink = new URL(citizen.url()).hash === new URL(link).hash
    assert(keepsLink && !sent.join().includes(link.slice(-20)), `${citizen.url()} after ${sent}`)
    await duty.getByRole('button', { name: '更换查询编号' }).click()
    await duty.getByRole('button', { name: '作废并换新' }).click()
    await readReceipt(citizen, window, { number, words }, '这张凭证已更换')
  })

  await test('the codes of the villages lead to the form with the village chosen', async () => {
    const duty = await signIn(await context(), 'duty', '/app/window')
    await duty.getByRole('heading', { name: '各村二维码' }).waitFor()
    const at = await duty.locator('.codes svg').nth(1).getAttribute('aria-label')
    const citizen = await (await context(phone)).newPage()
    await citizen.goto(at)
    const village = await duty.locator('.codes li b').nth(1).innerText()
    await citizen.getByRole('link', { name: '反映问题' }).click()
    assert((await citizen.locator('select option:checked').innerText()) === village, `${at} chooses another village`)
  })

  await test('the public reads what two people approved, says what it thinks, and follows a published matter', async () => {
    const [officer, leader] = await Promise.all(['duty', 'leader'].map((who) => person(url, who)))
    const citizen = await (await context(phone)).newPage()
    await citizen.goto(window)
    await citizen.getByRole('link', { name: /文化礼堂晚上开放到几点/ }).click()
    await citizen.getByLabel('您的意见').fill('九点就关，老人要睡觉')
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: '提交意见' }).click()
    await citizen.getByRole('heading', { name: '意见已收到' }).waitFor()
    const notices = (await officer('GET', '/records?kind=notice&queue=all&limit=50')).body.items
    const duty = await signIn(await context(), 'duty', `/app/r/${notices.find((n) => n.title?.startsWith('文化礼堂晚上')).id}`)
    await duty.locator('article .tabbar').getByRole('button', { name: '办理经过' }).click()
    await duty.getByText('九点就关').first().waitFor()

    const fields = { title: '村道的路灯坏了（虚构）', type: '01' }
    const { body: row } = await officer('POST', '/records', { kind: 'event', step: 'register', fields })
    await duty.goto(`${url}/app/r/${row.id}`)
    await duty.getByRole('button', { name: '向群众公开办理情况' }).click()
    await duty.getByLabel('标题').fill('正在换路灯')
    await duty.getByLabel('办理情况').fill('灯已经买好，明天装。')
    await duty.getByRole('button', { name: '申请公开' }).click()
    await duty.getByRole('heading', { name: '正在换路灯' }).waitFor()
    const notice = duty.url().split('/').pop()
    const approved = await leader('POST', `/records/${notice}/steps/publish`, {})
    assert(approved.status === 200, `publishing: ${approved.status} ${JSON.stringify(approved.body)}`)
    await until('the public reads it', async () => {
      await citizen.goto(window)
      return citizen.getByRole('link', { name: /正在换路灯/ }).isVisible()
    })
    await citizen.getByRole('link', { name: /正在换路灯/ }).click()
    await citizen.getByRole('button', { name: '我也一样，一起跟进' }).waitFor()
    await formIsOldEnough(citizen)
    await citizen.getByRole('button', { name: '我也一样，一起跟进' }).click()
    await citizen.getByText('四个词', { exact: true }).waitFor()
    const joined = async () => (await officer('GET', `/records/${row.id}`)).body.children?.length === 1
    await until('who has the same follows the one matter', joined)
  })

  await test('an enterprise reads its notices and checks itself with a number and words of its own', async () => {
    const [officer, leader] = await Promise.all(['duty', 'leader'].map((who) => person(url, who)))
    const { body } = await officer('GET', '/records?queue=all&kind=site&limit=20')
    const duty = await signIn(await context(), 'duty', `/app/r/${body.items[0].id}`)
    await duty.getByRole('button', { name: '查询编号' }).click()
    const card = duty.locator('section', { hasText: '四个词' })
    const [number, words] = await Promise.all([0, 1].map((i) => card.locator('dd').nth(i).innerText()))
    const fields = { title: '年底停工前检查电路', class: 'task', content: '请在停工前断开车间总闸。', sites: ['all'] }
    const made = await officer('POST', '/records', { kind: 'notice', step: 'draft', fields })
    assert(made.status === 201, `drafting: ${made.status} ${JSON.stringify(made.body)}`)
    await leader('POST', `/records/${made.body.id}/steps/issue`, {})
    const boss = await (await context(phone)).newPage()
    await readReceipt(boss, window, { number, words }, fields.title)
    await formIsOldEnough(boss)
    await boss.getByRole('button', { name: '已阅知' }).first().click()
    await boss.getByText('✓ 已阅知').first().waitFor()
    await duty.goto(`${url}/app/r/${made.body.id}`)
    await duty.locator('article .tabbar').getByRole('button', { name: '办理经过' }).click()
    await duty.getByText(/已阅知/).first().waitFor()

    await readReceipt(boss, window, { number, words }, '企业安全月查')
    const check = boss.locator('form', { hasText: '企业安全月查' })
    for (const [i, question] of (await check.locator('fieldset').all()).entries()) await question.getByLabel(i ? '是' : '否').check()
    await formIsOldEnough(boss)
    if (process.env.PICTURES) await boss.screenshot({ path: `${process.env.PICTURES}/self-check.png`, fullPage: true })
    await check.getByRole('button', { name: '提交自查' }).click()
    await boss.getByText('已自查').waitFor()
    await until('the desk reads what it said', async () => JSON.stringify((await officer('GET', '/rounds')).body).includes('未做到：安全出口'))
  })
}
