// From the ringing telephone to the dispatch in one form, and steps with one click.
import { accessible } from './accessible.mjs'
import { today } from './clock.mjs'
import { effort } from './effort.mjs'
import { assert, choose, intercept, person, settled, until } from './kit.mjs'
import { look, picture } from './picture.mjs'

const phone = '13905850777'
const focusIn = (p, id) => until(`focus in ${id}`, () => p.evaluate((x) => !!document.activeElement?.closest(`#${x}`), id))
const notice = (p, text) => p.locator('.undo-notice', { hasText: text }).waitFor()
/** Where the form's fields and buttons are. */
const positions = (p, selector) => p.locator(selector).evaluateAll((all) => all.map((e) => {
  const { x, y } = e.getBoundingClientRect()
  return `${e.id || e.className} ${Math.round(x)},${Math.round(y)}`
}).join('; '))

export default async function ({ url, context, signIn, test }) {
  const api = await person(url, 'duty2')
  const get = async (id) => (await api('GET', `/records/${id}`)).body
  const titled = async (title) => (await api('GET', '/records?kind=event')).body.items.filter((row) => row.title === title)
  /** A wording is stored as a note. */
  const stepsOf = (matter) => matter.timeline.map((e) => e.step).filter((step) => !['opened', 'receipt'].includes(step)).join()
  async function arrives(title) {
    const { id } = (await (await person(url, 'grid'))('POST', '/records', { kind: 'event', fields: { title, type: '01' } })).body
    const desk = await person(url, 'duty') // Words of violence ring, and no later walk expects that alarm.
    for (const alarm of (await desk('GET', '/alarms')).body.items.filter((a) => a.record === id))
      await desk('POST', `/records/${alarm.id}/steps/clear`, { inputs: { reason: 'false_alarm' } })
    return id
  }
  const duty = await signIn(await context({ viewport: { width: 1366, height: 768 } }), 'duty', '/app')
  const police = duty.getByRole('button', { name: '登记并交派出所' })
  const wording = duty.getByLabel('给承办单位看的内容')
  /** All that somebody gets of a matter. */
  const readBy = async (who, id) => JSON.stringify((await (await person(url, who))('GET', `/records/${id}/conversation`)).body)
  async function begin(title) {
    await duty.goto(`${url}/app/new/event`)
    await duty.fill('#f-title', title)
  }
  let quarrel

  await test('a quarrel goes to the police in one form, with one click and 35 keys', async () => {
    await duty.waitForSelector('nav')
    const hands = await effort(duty)
    await hands.press('Alt+n')
    await focusIn(duty, 'f-title')
    for (const words of ['邻居砌墙吵架要动手', phone, '赵大姐', 'lsc']) {
      await hands.type(words)
      await hands.press('Tab')
    }
    await focusIn(duty, 'f-type')
    await duty.locator('.form-field', { hasText: '按事由推荐' }).getByText('矛盾劝解').waitFor()
    await hands.press('Tab')
    await hands.press('ArrowRight')
    await until('the police first, with the reason', async () => /派出所[^]*动手/.test(await duty.locator('.units .btn').first().innerText()))
    await settled(duty)
    const shown = await wording.inputValue()
    await picture(duty, 'call')
    await accessible(duty, 'the call form')
    await hands.click(police)
    await notice(duty, '已登记，已交枫桥派出所')
    await duty.waitForURL(/\/app\/r\//)
    await hands.atMost('quarrel, send the police', { forms: 1, clicks: 1, keys: 35 })
    quarrel = await get(duty.url().split('/').pop())
    const { village, type, urgency, scale, reporter_name: name, reporter_phone: number } = quarrel.fields
    const facts = [village.text, type.text, urgency.text, scale.text, name.v[0], number.v.slice(-4), quarrel.holder_name].join()
    assert(facts === '乐山村,矛盾劝解,紧急,个体性事件,赵,0777,枫桥派出所', facts)
    assert(stepsOf(quarrel) === 'register,note,dispatch', stepsOf(quarrel))
    const read = await readBy('police', quarrel.id)
    assert(shown === '邻居砌墙吵架要动手' && read.includes(shown), `the form showed ${shown}`)
    assert(!/赵大姐|0777/.test(read), 'the police know the caller unasked')
  })

  await test('a second call alerts the police with one click, says so, and Ctrl+Z leaves the dispatch alone', async () => {
    const hands = await effort(duty)
    await hands.press('Alt+n')
    await focusIn(duty, 'f-title')
    await hands.type('已经动手了')
    await hands.press('Tab')
    await hands.type(phone)
    const join = duty.getByRole('button', { name: '记入这一件' })
    await join.waitFor()
    await picture(duty, 'call-again')
    await hands.click(join)
    await notice(duty, /第 2 次来电已记入，已提醒枫桥派出所/)
    await hands.atMost('second call, police alerted', { forms: 1, clicks: 1 })
    await duty.getByText('查询凭证，请报给对方').waitFor()
    await duty.keyboard.press('Control+z')
    const [after, own] = await Promise.all([quarrel.id, duty.url().split('/').pop()].map((id) => get(id)))
    assert(own.parent === quarrel.id, `the receipt is that of a matter which is ${own.state}`)
    assert(after.urged && after.state === 'dispatched', `urged ${after.urged}, ${after.state}`)
  })

  await test('a house number holds the key until a yes, and one tick gives the unit the caller', async () => {
    const title = '乐山村东街12号门口有人要动手'
    await begin(title)
    await duty.fill('#f-reporter_phone', '13905850555')
    await duty.getByLabel('来电人同意承办单位联系').waitFor()
    await police.waitFor()
    await duty.keyboard.press('Alt+l')
    for (const key of ['Alt+1', 'Alt+1']) await duty.keyboard.press(key)
    await duty.getByText(/还没有登记。.*门牌.*请修改或确认/).waitFor()
    await settled(duty)
    assert(!(await titled(title)).length, 'it went without a yes')
    await look(duty, 'call-held')
    await accessible(duty, 'a wording that needs a yes')
    await duty.keyboard.press('Alt+y')
    await notice(duty, '已登记，已交枫桥派出所')
    await duty.waitForURL(/\/app\/r\//)
    const read = await readBy('police', duty.url().split('/').pop())
    assert(read.includes(title) && read.includes('13905850555'), `the police got ${read}`)
  })

  await test('a key that overtakes the proposal sends the words just typed, but none that the box has changed', async () => {
    async function overtake(words) {
      await begin('晒场有人要动手')
      await police.waitFor()
      await settled(duty)
      const { promise: pressed, resolve } = Promise.withResolvers()
      await intercept(duty, '**/wording', async (r) => { await pressed; await r.continue() }, { times: 1 })
      await duty.keyboard.insertText(words)
      await duty.keyboard.press('Alt+1')
      resolve()
    }
    await overtake('，在东头')
    await duty.waitForURL(/\/app\/r\//)
    assert((await readBy('police', duty.url().split('/').pop())).includes('晒场有人要动手，在东头'), 'the police got an earlier proposal')

    await overtake('，打13905850444问')
    await duty.getByText('这段话刚更新').waitFor()
    await wording.fill('晒场西头有人要动手')
    await duty.keyboard.press('Alt+1')
    await duty.waitForURL(/\/app\/r\//)
    const read = await readBy('police', duty.url().split('/').pop())
    assert(read.includes('晒场西头有人要动手') && !read.includes('0444'), `the police got ${read}`)
  })

  await test('nothing moves while hints, proposals, errors and late fields come, and ← after the type is the urgency', async () => {
    await begin('草稿')
    await duty.keyboard.press('Control+s')
    await duty.getByText('草稿已存').waitFor()
    for (const size of [{ width: 683, height: 384 }, { width: 1366, height: 768 }]) {
      await duty.setViewportSize(size)
      await duty.goto(`${url}/app/new/event`)
      await duty.locator('#intake .inform').waitFor()
      const controls = '#f-title, #f-reporter_phone, #f-urgency, #f-place, #f-content, #intake .units, #intake .save'
      const places = async () => {
        await duty.evaluate(() => [document.scrollingElement, ...document.querySelectorAll('#intake *')].forEach((e) => e.scrollTo(0, 0)))
        return positions(duty, controls)
      }
      const before = await places()
      const still = async (what, locator) => {
        await locator.first().waitFor()
        assert(await places() === before, `${what} moved the form at ${size.width} px:\n${before}\n${await places()}`)
      }
      await still('a draft', duty.getByRole('button', { name: '继续填写' }))
      await duty.keyboard.press('Control+Enter')
      await still('an error', duty.getByText('请填写事件名称'))
      await duty.fill('#f-title', '邻居被丈夫殴打')
      await still('a proposed unit', police)
      await still('a presumed emergency', police.getByText('按特急'))
      await still('a proposed restriction', duty.getByText('涉及家庭暴力'))
      await duty.fill('#f-reporter_phone', phone)
      await still('an earlier matter', duty.getByText('此人以前的事项'))
      await duty.focus('#f-type')
      await duty.keyboard.type('mdqj')
      await still('the scale', duty.locator('#f-scale'))
      await duty.keyboard.press('Tab')
      await duty.keyboard.press('ArrowLeft')
      const chosen = await duty.locator('#f-urgency :checked + span, .el-select:has(#f-scale)').allInnerTexts()
      assert(chosen.map((x) => x.trim()).join() === '紧急,个体性事件', `the keys chose ${chosen}`)
    }
  })

  await test('a sentence brings its village, telephone, type and unit, with past matters as the reason', async () => {
    const asked = { kind: 'event', fields: { title: '路灯' } }
    await until('the box has learned', async () => (await api('POST', '/registers/proposals/draft', asked)).body.learned)
    const learned = duty.getByRole('region', { name: '参考以往事项' })
    // No word of the township's own responsibilities stands in this subject.
    await begin('乐山村老人要代办社保卡，13905850666')
    await duty.locator('.form-field', { hasText: '摘自事由' }).getByText('乐山村').waitFor()
    assert(await duty.inputValue('#f-reporter_phone') === '13905850666', 'the telephone was not picked out')
    await learned.getByRole('group', { name: '可能的类别' }).getByRole('link', { name: '老人代办社保卡' }).first().waitFor()
    await duty.locator('.units .btn', { hasText: '以往相似事项' }).first().waitFor()
    await look(duty, 'call-learned')
    await accessible(duty, 'proposals from past matters')
    await duty.keyboard.press('Alt+4')
    await learned.getByRole('button', { name: '民生服务', pressed: true }).waitFor()
    await duty.keyboard.press('Alt+1')
    await notice(duty, '已登记，已交便民服务中心')
    await duty.waitForURL(/\/app\/r\//)
    const { village, type, urgency } = (await get(duty.url().split('/').pop())).fields
    assert([village.text, type.text, urgency.v].join() === '乐山村,民生服务,normal', `${village.text}, ${type.text}, ${urgency.v}`)

    // A report that arrives with the wrong type is corrected from its page.
    const id = await arrives('建议增设公交站点')
    await duty.goto(`${url}/app/r/${id}`)
    await learned.getByRole('button', { name: '社情民意收集' }).click()
    await choose(duty, 'f-reason', '录入有误')
    await duty.keyboard.press('Control+Enter')
    await learned.getByRole('button', { name: '社情民意收集', pressed: true }).waitFor()
    await look(duty, 'arrived-learned')
    await accessible(duty, 'proposals for a matter that arrived')
    assert((await get(id)).fields.type.v === '05', 'the type was not corrected')
  })

  await test('the words of a call bring its topic, which the desk corrects on its page', async () => {
    await begin('祠堂前那盏灯坏了')
    await duty.locator('#intake .topic').getByText('路灯').waitFor()
    await duty.locator('.units .btn').first().waitFor()
    await look(duty, 'call-topic')
    await duty.keyboard.press('Alt+1')
    await duty.waitForURL(/\/app\/r\//)
    await duty.getByRole('button', { name: '更正小类' }).click()
    await choose(duty, 'f-topic', '供电')
    await duty.keyboard.press('Control+Enter')
    await duty.locator('.card.topic').getByText('供电').waitFor()
    await look(duty, 'matter-topic')
  })

  await test('the everyday kinds come first, and 网络问政 is a source that keeps its deadlines', async () => {
    await begin('网上反映公园座椅损坏')
    const tabs = await duty.locator('#intake .tabbar button').allInnerTexts()
    assert(tabs.map((x) => x.trim().slice(0, 2)).join() === '事件,纠纷,信访,隐患,其他', `tabs ${tabs}`)
    await choose(duty, 'f-type', '民生')
    assert(!(await duty.locator('#f-urgency').innerText()).includes('网络问政'), '网络问政 is a degree of urgency')
    await choose(duty, 'f-source', '网络问政')
    await duty.keyboard.press('Control+Enter')
    await duty.waitForURL(/\/app\/r\//)
    const saved = await get(duty.url().split('/').pop())
    assert(saved.state === 'accepted' && saved.urgency === 'online', `${saved.state}, ${saved.urgency}`)
  })

  await test('a dispatch whose answer is lost says so, and is repeated without doubling anything', async () => {
    await begin('断线时有人打架')
    await intercept(duty, '**/steps/dispatch', async (r) => { await r.fetch(); await r.abort() }, { times: 1 })
    await police.waitFor()
    await duty.keyboard.press('Alt+1')
    await duty.getByText(/已登记 枫事.*但不确定是否已交给枫桥派出所/).waitFor()
    await accessible(duty, 'a failed dispatch')
    await duty.getByRole('button', { name: '再交一次' }).click()
    await notice(duty, '已交枫桥派出所')
    const rows = await titled('断线时有人打架')
    assert(rows.length === 1 && stepsOf(await get(rows[0].id)) === 'register,note,dispatch', `${rows.length} matters`)
  })

  await test('a refused dispatch leaves the matter accepted, and the dialog offers the units again', async () => {
    await begin('被拒时有人打架')
    await police.waitFor()
    await duty.focus('#f-to')
    await duty.keyboard.type('没有这个单位')
    await duty.keyboard.press('Control+Enter')
    await duty.getByText(/已登记 枫事.*但没有交给/).waitFor()
    const [row] = await titled('被拒时有人打架')
    assert(row.state === 'accepted', row.state)
    await duty.getByRole('link', { name: '打开事项' }).click()
    await duty.locator('.actions').getByRole('button', { name: '交办', exact: true }).click()
    const dialog = duty.locator('.step')
    await focusIn(duty, 'f-to')
    const before = await positions(duty, '.step #f-to, .step .send')
    await dialog.getByRole('button', { name: '交派出所' }).waitFor()
    assert(await positions(duty, '.step #f-to, .step .send') === before, 'the proposals moved the dialog')
    assert(!(await duty.locator('#f-line').isVisible()), 'an optional field is not folded away')
    await picture(duty, 'dispatch')
    await accessible(duty, 'the dialog of a dispatch')
    await duty.keyboard.press('ArrowDown')
    const first = duty.locator('.el-select-dropdown__item:visible').first()
    assert(/队|站|所|办|庭/.test(await first.innerText()), `the list begins with ${await first.innerText()}`)
    await first.hover() // The list is above the dialog.
    await duty.keyboard.press('Escape')
    await first.waitFor({ state: 'hidden' })
    await dialog.getByRole('button', { name: '补录' }).click()
    await duty.click('#f-start')
    await duty.locator('.el-picker-panel:visible td.today').click()
    await duty.locator('.el-picker-panel:visible').getByRole('button', { name: '确定' }).click()
    await until('the day is taken', () => duty.inputValue('#f-start'))
    await duty.focus('#step-note')
    await duty.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
    assert(await duty.evaluate(() => document.activeElement.innerText.trim()) === '交办', 'the focus did not return')
    await duty.keyboard.press('Enter')
    await dialog.getByRole('button', { name: '交派出所' }).click()
    await notice(duty, '已交枫桥派出所')
  })

  await test('a step that requires nothing is one click with an undo, and one that cannot be undone says so first', async () => {
    const id = await arrives('路灯不亮')
    await duty.goto(`${url}/app/r/${id}`)
    const actions = duty.locator('.actions')
    await actions.getByRole('button', { name: '受理', exact: true }).waitFor()
    const hands = await effort(duty)
    await hands.click(actions.getByRole('button', { name: '受理', exact: true }))
    await notice(duty, '已办理：受理')
    await hands.atMost('accept', { forms: 0, clicks: 1 })
    await duty.reload()
    await notice(duty, '撤销')
    await duty.keyboard.press('Control+z')
    await notice(duty, '已撤销：受理')
    assert((await get(id)).state === 'reported', 'it was not undone')
    await actions.getByRole('button', { name: '受理：填写详情' }).click()
    await duty.locator('.step #f-urgency').waitFor()
    await duty.goto(`${url}/app/r/${quarrel.id}`)
    await actions.waitFor()
    if (!(await actions.getByRole('button', { name: '催办' }).count())) await actions.getByRole('button', { name: /^更多/ }).click()
    await actions.getByRole('button', { name: '催办' }).click()
    await duty.locator('.step').getByText('不能撤销').waitFor()
  })

  await test('a matter that arrived is accepted and dispatched from its row, with a look at its wording', async () => {
    const id = await arrives('桥头有人打架')
    await duty.goto(`${url}/app`)
    const button = duty.locator('tr', { hasText: '桥头有人打架' }).getByRole('button', { name: '交派出所' })
    await button.waitFor()
    const hands = await effort(duty)
    await hands.click(button)
    assert(await wording.inputValue() === '桥头有人打架', `the form shows ${await wording.inputValue()}`)
    await look(duty, 'row-wording')
    await hands.press('Control+Enter')
    await notice(duty, '已交枫桥派出所')
    await hands.atMost('accept and dispatch from a row', { forms: 1, clicks: 1, keys: 1 })
    assert(stepsOf(await get(id)) === 'report,accept,note,dispatch', stepsOf(await get(id)))
  })

  await test('of several dispatched together, one that lacks its yes goes with topic and village, and the bar says so', async () => {
    const titles = ['凉亭的长椅断了', '西街8号门口的长椅断了']
    const ids = []
    for (const title of titles) {
      const fields = { title, type: '01', reporter_phone: '13905850333' }
      ids.push((await api('POST', '/records', { kind: 'event', step: 'register', fields })).body.id)
    }
    await duty.goto(`${url}/app/records?kind=event&state=accepted`)
    for (const title of titles) await duty.locator('tr', { hasText: title }).locator('td.tick input').check()
    await duty.locator('.bulk').getByRole('button', { name: /^更多/ }).click()
    await duty.locator('.bulk button', { hasText: /^\s*交办/ }).click()
    await choose(duty, 'f-to', '派出所')
    await duty.getByText('1 件还没有看到或没有确认').waitFor()
    await look(duty, 'bulk-wordings')
    await accessible(duty, 'the wordings of several matters')
    await duty.keyboard.press('Control+Enter')
    await duty.locator('.bulk', { hasText: /已办 2 件[^]*1 件没有带上内容/ }).getByRole('link', { name: titles[1] }).waitFor()
    const read = await Promise.all(ids.map((id) => readBy('police', id)))
    assert(read[0].includes(titles[0]) && read[1].includes(ids[1]) && !read[1].includes('西街'), `the police got ${read}`)
  })

  await test('on the phone a step is one tap with an undo, and a form keeps its button in view and offers templates', async () => {
    const pocket = await signIn(await context({ viewport: { width: 320, height: 568 } }), 'police', `/m#r/${quarrel.id}`)
    const sign = pocket.getByRole('button', { name: '签收', exact: true })
    await sign.click()
    await pocket.locator('.undo-notice').getByRole('button', { name: '撤销' }).click()
    await notice(pocket, '已撤销：签收')
    assert((await get(quarrel.id)).state === 'dispatched', 'it was not undone')
    await sign.click()
    await notice(pocket, '已办理：签收')
    await pocket.getByRole('button', { name: '报结果', exact: true }).first().click()
    const submit = pocket.locator('.step footer').getByRole('button', { name: '报结果' })
    const { y, height } = await submit.boundingBox()
    assert(y + height <= 568, `the button ends at ${y + height} px`)
    await accessible(pocket, 'a step on the phone')
    await pocket.locator('.step').getByRole('button', { name: '常用语' }).first().click()
    await pocket.locator('.step .menu > button').first().click()
    assert(await pocket.inputValue('#f-result'), 'the template was not entered')
    await submit.click()
    await notice(pocket, '已办理：报结果')
    await pocket.context().close()
  })

  await test('somebody on the roster reads no caller, and fetches the number to ring back', async () => {
    const idOf = async (who) => (await (await person(url, who))('GET', '/session')).body.user.id
    const shift = { date: today(), slot: 'night', start: Date.now() - 60_000, end: Date.now() + 3_600_000 }
    await api('POST', '/records', { kind: 'shift', fields: { ...shift, leader: await idOf('leader'), assigned: [await idOf('safety')] } })
    const page = await signIn(await context(), 'safety', `/app/r/${quarrel.id}`)
    await page.getByRole('button', { name: '取号码回电' }).waitFor()
    assert(!/赵|0777|无权查看/.test(await page.locator('.person').innerText()), await page.locator('.person').innerText())
    await page.getByRole('button', { name: '取号码回电' }).click()
    await page.locator('.reveal .chips button').first().click()
    await page.locator(`.person a[href="tel:${phone}"]`).waitFor()
    await page.context().close()
  })

  await test('one click never accepts a matter that may need protection', async () => {
    const id = await arrives('有人被丈夫殴打')
    await duty.goto(`${url}/app/r/${id}`)
    await duty.locator('.actions').getByRole('button', { name: '受理', exact: true }).click()
    await duty.locator('.step .note', { hasText: '涉及家庭暴力' }).waitFor()
    assert((await get(id)).state === 'reported', 'it was accepted unasked')
  })
}
