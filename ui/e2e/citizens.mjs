// Citizens, firms and villages get their answer. The outsider's browser has its back/forward cache on.
import { accessible } from './accessible.mjs'
import { today } from './clock.mjs'
import { act, assert, choose, offered, openMore, until, write } from './kit.mjs'
import { gateway, phone, staff, visitor } from './outsiders.mjs'
import { look, lookAtPrint } from './picture.mjs'

const button = (p, name) => p.getByRole('button', { name, exact: true })

async function complaint({ test, open, duty, find, citizen, messages }) {
  let receipt, desk, promised
  const promises = () => citizen.page.locator('.promises li b:not([class])').allInnerTexts()
  await test('a citizen has two promises that do not move, and only an answer keeps the first', async () => {
    await citizen.finds('/330681109/send?wish=request', '发短信提醒我')
    await citizen.page.getByLabel('什么事').fill('村口的垃圾三天没有人清运')
    await citizen.page.getByLabel('电话').fill('13905850123')
    await citizen.page.getByLabel('发短信提醒我').check()
    await citizen.submit('提交')
    receipt = await citizen.receipt()
    await citizen.reads(receipt, '承诺办结')
    promised = (await promises()).join()
    const { id } = await find('event', '村口的垃圾')
    await duty('POST', `/records/${id}/steps/accept`, { fields: { urgency: 'low' } })
    await citizen.reads(receipt, '已受理')
    assert((await promises()).join() === promised && !(await citizen.page.locator('.kept').count()), 'accepting moved or kept a promise')

    desk = await open('duty', '/app/')
    await desk.locator('tbody tr', { hasText: '还没答复群众' }).getByText('答复群众', { exact: true }).click()
    await desk.fill('#step-note', '已通知保洁公司，下午清运。')
    await look(desk, 'citizens-answer')
    await desk.keyboard.press('Control+Enter')
    await citizen.reads(receipt, '已按期')
    await until('a message brings the answer', () => messages.length === 1)
    assert(messages[0].to === '13905850123' && /下午清运/.test(messages[0].text) && !/垃圾/.test(messages[0].text), JSON.stringify(messages))
    await desk.goto(new URL(`/app/r/${id}`, desk.url()).href)
    await desk.getByText('提醒群众看答复的短信：已提交').waitFor()
  })

  await test('the citizen reads the result before rating it, 不满意 proposes rework, and closing over it needs a reason', async () => {
    await act(desk, '报结果', async () => {
      await desk.locator('.step').getByText('群众会看到这段话').waitFor()
      await desk.fill('#f-result', '垃圾已清运。')
      await look(desk, 'citizens-text')
    })
    await citizen.reads(receipt, '垃圾已清运。')
    await citizen.check('citizens-result')
    await citizen.page.getByLabel('不满意').check()
    await citizen.page.getByLabel('想说的话').fill('垃圾还在')
    await citizen.submit('评价')
    await desk.locator('.actions .btn.main', { hasText: '重办' }).waitFor()
    await openMore(desk, '核实结果')
    await desk.keyboard.press('Control+Enter')
    await desk.locator('.step .field-error', { hasText: '不再重办的理由' }).waitFor()
    await look(desk, 'citizens-dissatisfied')
    await button(desk.locator('.step'), '取消').click()
    await act(desk, '核实不通过，重办', async () => {
      await choose(desk, 'f-reason', '群众不满意')
      await desk.fill('#step-note', '再去一次。')
    })
    await duty('POST', `/records/${desk.url().split('/').pop()}/steps/resolve`, { fields: { result: '已再次清运并冲洗。' } })
    await citizen.reads(receipt, '已再次清运')
    assert((await promises()).join() === promised, 'a promise moved')
    await citizen.page.getByLabel('满意', { exact: true }).check()
    await citizen.submit('评价')
    await citizen.page.reload()
    assert(!(await citizen.page.getByRole('status').count()), 'a reload claims to have sent something')
    await desk.context().close()
  })

  await test('a petitioner who walks in gets the same receipt, on a slip that holds nothing else', async () => {
    const officer = await open('petition', '/app/')
    const { id } = await (await staff(new URL(officer.url()).origin, 'petition'))('POST', '/records', { kind: 'petition', fields: {
      title: '征地补偿没有到位（虚构）', channel: 'visit', class: 'claim', content: '少了两分地。', claims: '补足。',
      'petitioners/0/name': '楼某某', 'petitioners/0/phone': '13905850124',
    } })
    await officer.goto(new URL(`/app/r/${id}`, officer.url()).href)
    const card = officer.locator('section', { hasText: '四个词' })
    await card.getByText('办结').waitFor()
    const [number, words] = await card.locator('dd').allInnerTexts()
    await officer.evaluate(() => { window.print = () => undefined })
    await button(card, '打印凭条').click()
    await look(officer, 'citizens-receipt')
    await officer.emulateMedia({ media: 'print' })
    const slip = await officer.locator('body').innerText()
    assert(slip.includes(words) && !slip.includes('两分地'), slip)
    await lookAtPrint(officer, 'citizens-slip')
    await citizen.reads({ number, words }, '承诺答复')
    await officer.context().close()
  })
}

async function services({ test, open, duty, leader, find, citizen }) {
  const { page } = citizen
  await test('a citizen finds a service, applies for it during a green channel, and follows it to the end', async () => {
    const fields = { title: '灾后重建绿色通道（虚构）', class: 'information', content: '优先办理。', stage: 'plan', green_until: today(5) }
    const notice = await duty('POST', '/records', { kind: 'notice', step: 'announce', fields })
    await leader('POST', `/records/${notice.id}/steps/publish`, {})
    await citizen.finds('/', '绿色通道已开通')
    const stages = await page.locator('.stage').allInnerTexts()
    assert(['事前', '预警', '动态'].every((s) => stages.includes(s)), `the stages are ${stages}`)
    await page.evaluate(() => scrollTo(0, 420))
    await citizen.check('citizens-home')
    await page.getByRole('link', { name: '办事指南和便民信息' }).click()
    await page.getByRole('link', { name: '出行' }).click()
    await page.getByRole('link', { name: /班车/ }).click()
    await page.getByText('每 15 分钟一班').waitFor()
    await page.evaluate(() => history.go(-2))
    await until('the directory is back', () => page.evaluate(() => document.body.innerText.includes('高龄津贴')).catch(() => false))
    await citizen.finds('/330681109/services', '高龄津贴')
    await citizen.check('citizens-directory')
    await page.getByRole('link', { name: /高龄津贴/ }).click()
    await page.getByText('社会保障卡').waitFor()
    await citizen.check('citizens-service')
    await page.getByRole('link', { name: '网上申请' }).click()
    await page.getByLabel('姓名').fill('骆某某')
    await page.getByLabel('电话').fill('13905850125')
    await citizen.check('citizens-application')
    await citizen.submit('提交')
    const receipt = await citizen.receipt()
    const { id } = await find('errand', '高龄津贴')
    assert((await duty('GET', `/records/${id}`)).fields.channel.v === 'green', 'it is not in the green channel')
    await duty('POST', `/records/${id}/steps/carry`, { fields: { window: '民政窗口' } })
    await duty('POST', `/records/${id}/steps/finish`, { fields: { result: '下月起发放。' } })
    await citizen.reads(receipt, '下月起发放')
  })

  await test('a typical case and an approved factual reply are published after a second person approved them', async () => {
    const reply = await duty('POST', '/records', { kind: 'reply', fields: { title: '水库要放水的传言', type: 'event', content: '有人说今晚放水。' } })
    await duty('POST', `/records/${reply.id}/steps/find`, { fields: { finding: '内部核实经过' } })
    await leader('POST', `/records/${reply.id}/steps/approve`, { fields: { reply: '水库今晚不放水。' } })
    const example = (await duty('GET', '/registers/choices?from=typical_case')).items[0]
    const desk = await open('duty', '/app/')
    for (const id of [reply.id, example.id]) {
      await desk.goto(new URL(`/app/r/${id}`, desk.url()).href)
      await desk.getByRole('button', { name: '发布到群众窗口' }).click()
      await button(desk, '申请公开').click()
      await desk.waitForURL((at) => !at.pathname.endsWith(id))
      await leader('POST', `/records/${desk.url().split('/').pop()}/steps/publish`, {})
    }
    await citizen.finds('/330681109/reading', example.title)
    await page.getByRole('link', { name: /法律问答.*被拖欠工资/ }).waitFor()
    await citizen.check('citizens-reading')
    await citizen.finds('/', '水库要放水的传言')
    await page.getByRole('link', { name: /情况说明.*水库/ }).click()
    assert((await page.locator('.text').innerText()) === '水库今晚不放水。', 'more than the approved reply is public')
    await desk.context().close()
  })
}

async function firm({ test, open, duty, find, citizen }) {
  const { page } = citizen
  let receipt, desk, site
  await test('a firm reads its order, answers with a photo, fails the check once and then passes', async () => {
    site = (await duty('GET', `/registers/choices?from=site&q=${encodeURIComponent('老街五金厂')}`)).items[0]
    desk = await open('duty', `/app/r/${site.id}`)
    await desk.getByRole('button', { name: '给企业一个查询编号' }).click()
    await desk.locator('section dd.num').waitFor()
    const [number, words] = await desk.locator('section', { hasText: '四个词' }).locator('dd').allInnerTexts()
    receipt = { number, words }
    const fields = { title: '安全出口被货物堵住', type: 'fire', grade: 'general', 'unit/id': site.id }
    const { id } = await duty('POST', '/records', { kind: 'hazard', fields })
    await duty('POST', `/records/${id}/steps/order`, { fields: { measures: '清空通道。', rectify_by: today(3) } })
    async function answer(words, text) {
      await citizen.reads(receipt, words)
      await citizen.check('citizens-order')
      const order = page.locator('.order')
      await order.getByLabel('怎么改的').fill(text)
      await order.getByLabel('照片').setInputFiles({ name: 'exit.png', mimeType: 'image/png', buffer: await page.screenshot() })
      await citizen.submit('已整改，请复查')
      await page.getByText('等待复查').waitFor()
      await until('the inspector has the answer', async () => (await duty('GET', `/records/${id}`)).fields.result?.v === text)
    }
    await answer(today(3), '货物已搬走。')
    await until('the photo is attached', async () => (await duty('GET', `/records/${id}`)).files.length === 1)
    await duty('POST', `/records/${id}/steps/fail`, { fields: { rectify_by: today(5) }, note: '后门还锁着。' })
    await answer('后门还锁着', '后门已打开。')
    await desk.goto(new URL(`/app/r/${(await find('hazard', '安全出口被货物')).id}`, desk.url()).href)
    await act(desk, '复查合格销号')
    await citizen.reads(receipt, '复查合格')
  })

  await test('a 否 in the self-check stands on the plan’s card, and a notice goes to this firm alone', async () => {
    const answers = await page.locator('input[value=yes]').all()
    for (const yes of answers.slice(1)) await yes.check()
    await page.locator('input[value=no]').first().check()
    await citizen.submit('提交自查')
    await desk.goto(new URL('/app/rounds', desk.url()).href)
    await desk.locator('.admitted', { hasText: /自查 1 项为否\s*老街五金厂/ }).scrollIntoViewIfNeeded()
    await look(desk, 'citizens-selfcheck')
    const fields = { title: '周五复查消防通道', class: 'information', content: '请负责人在场。', 'firm/id': site.id }
    await desk.goto(new URL(`/app/r/${(await duty('POST', '/records', { kind: 'notice', fields })).id}`, desk.url()).href)
    await act(desk, '发布')
    await citizen.reads(receipt, '请负责人在场')
    await desk.goto(new URL('/app/registers?register=goods', desk.url()).href)
    await desk.locator('tbody tr', { hasText: /瓶装液化气.*镇燃气供应站.*120/s }).waitFor()
    await look(desk, 'citizens-goods')
    await desk.context().close()
  })
}

async function covenant({ test, open, duty, citizen }) {
  await test('a covenant collects opinions, needs a quorum and a majority, and ends the earlier version when filed', async () => {
    const earlier = (await duty('GET', `/registers/choices?from=covenant&q=${encodeURIComponent('天竺社区')}`)).items[0]
    const fields = { title: '天竺社区村规民约第二版', village: earlier.values.village, edition: 2, content: '遛狗要牵绳。' }
    const { id } = await duty('POST', '/records', { kind: 'covenant', fields })
    const notable = (await duty('GET', `/registers/choices?from=expert&q=${encodeURIComponent('退休教师')}`)).items[0]
    await duty('POST', `/records/${id}/steps/ask_notable`, { fields: { 'advice/0/who/id': notable.id, 'advice/0/opinion': '赞成。' } })
    const cadre = await open('village', '/m', phone)
    await cadre.getByText(fields.title).click()
    async function step(title, values) {
      await cadre.locator('h1', { hasText: fields.title }).waitFor()
      await (await offered(cadre, title)).click()
      await fill(values)
    }
    async function fill(values) {
      for (const [label, value] of Object.entries(values)) await cadre.locator('.step').getByLabel(label).fill(value)
      await cadre.locator('.step button[type=submit]').click()
    }
    await step('在群众窗口征求意见', { 征求意见到: today(7) })
    await citizen.finds('/', '村规民约征求意见\n天竺社区村规民约第二版')
    await citizen.page.getByRole('link', { name: /第二版/ }).click()
    await citizen.page.getByLabel('您的意见').fill('猫也要管')
    await citizen.check('citizens-draft')
    await citizen.submit('提交意见')
    await cadre.getByText('猫也要管').waitFor()

    await step('表决通过', { 通过日期: today(), 到会人数: '100', 同意人数: '12', 十八周岁: '300' })
    await cadre.locator('.step').getByText('不足法定人数').first().waitFor()
    await look(cadre, 'citizens-quorum')
    await fill({ 到会人数: '151' })
    await cadre.locator('.step').getByText('没有超过到会人数的一半').first().waitFor()
    await fill({ 同意人数: '76' })
    await cadre.getByText('已通过，待备案').first().waitFor()
    const justice = await open('justice', `/app/r/${id}`)
    await act(justice, '备案', () => write(justice, 'f-filed_on', today()))
    assert((await duty('GET', `/records/${earlier.id}`)).state === 'closed', 'the earlier version is still in force')
    await Promise.all([cadre, justice].map((p) => p.context().close()))
  })
}

async function groups({ test, open, duty, url }) {
  await test('a notice goes to a saved group with one press, and names who has no account', async () => {
    const { id } = await duty('POST', '/records', { kind: 'notice', fields: { title: '周五党员大会', class: 'meeting', content: '下午两点。' } })
    const desk = await open('duty', `/app/r/${id}`)
    await act(desk, '发布', async () => {
      await desk.getByRole('button', { name: /全部村（社区）（\d\d）/ }).waitFor()
      await desk.getByRole('button', { name: /天竺社区党员/ }).click()
      await desk.getByText('没有账号，收不到').waitFor()
      await look(desk, 'citizens-groups')
      await accessible(desk, 'the groups of a notice')
    })
    for (const [who, gets] of [['grid', true], ['station', false]]) {
      assert(JSON.stringify(await (await staff(url, who))('GET', '/inbox')).includes('周五党员大会') === gets, `${who} gets it: ${!gets}`)
    }
    await desk.context().close()
  })

  await test('a training has its own short form, and counts those without an account', async () => {
    const desk = await open('duty', '/app/rounds')
    await button(desk, '＋ 培训').click()
    await desk.fill('#f-title', '防汛知识培训')
    await write(desk, 'f-starts_at', `${today(1)} 14:00`)
    await desk.fill('#f-place', '文化礼堂')
    await desk.fill('#f-material', '转移路线图')
    assert(!/企业|点位|检查项/.test(await desk.locator('dialog').innerText()), 'the form asks what an inspection needs')
    await look(desk, 'citizens-training-form')
    await desk.keyboard.press('Control+Enter')
    const card = desk.locator('.round', { hasText: '防汛知识培训' })
    await card.waitFor()
    const cadre = await open('village', '/m', phone)
    await cadre.locator('.rounds .card', { hasText: '防汛知识培训' }).getByRole('link').click()
    await cadre.getByText(`${today(1)} 14:00`).waitFor()
    await look(cadre, 'citizens-training-phone')
    await button(cadre, '签到').click()
    await card.getByRole('link', { name: /登记到场人员/ }).click()
    await act(desk, '登记到场人员', () => desk.fill('#f-attendees', '赵某某\n钱某某'))
    await desk.goBack()
    await card.getByText('到场 3 人').scrollIntoViewIfNeeded()
    await look(desk, 'citizens-training')
    await Promise.all([cadre, desk].map((p) => p.context().close()))
  })
}

export default async function ({ url, window, context, signIn, test }) {
  const [duty, leader, messages] = await Promise.all([staff(url, 'duty'), staff(url, 'leader'), gateway(url)])
  const citizen = visitor(await (await context({ ...phone, browser: 'cached' })).newPage(), window)
  const open = async (who, path, options = { viewport: { width: 1366, height: 768 } }) => signIn(await context(options), who, path)
  async function find(kind, words) {
    let row
    await until(`the desk has ${words}`, async () => {
      row = (await duty('GET', `/records?queue=all&kind=${kind}&limit=30`)).items.find((r) => r.title?.includes(words))
      return row
    })
    return row
  }
  for (const journey of [complaint, services, firm, covenant, groups]) {
    await journey({ url, test, open, duty, leader, find, citizen, messages })
  }
}
