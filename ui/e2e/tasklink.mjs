// A day in which only the clerk has an account. She works over plain HTTP and pastes messages into a chat, and the cadres of
// five villages answer through the links in WeChat's browser. Nothing that anybody has written is typed again.
import { join } from 'node:path'
import { accessible } from './accessible.mjs'
import { contextIn } from './contexts.mjs'
import { effort } from './effort.mjs'
import { assert, choose, intercept, until } from './kit.mjs'
import { staff } from './outsiders.mjs'
import { look } from './picture.mjs'

const villages = ['先进村', '阳春村', '大溪村', '齐东村', '永宁村']
const subjects = [
  '村口垃圾桶满了没人清', '祠堂前的路灯不亮', '水沟边的垃圾没人清', '村道的路灯不亮', '晒场的垃圾桶满了',
  '公厕旁垃圾桶满了没人清', '桥头的路灯不亮', '池塘边垃圾桶满了没人清', '礼堂前的路灯不亮', '路边垃圾桶满了没人清',
]
const caller = { name: '赵大姐', phone: '13905850777' }
const weChat = {
  viewport: { width: 360, height: 640 }, hasTouch: true,
  userAgent: 'Mozilla/5.0 (Linux; Android 13) AppleWebKit/537.36 Chrome/116.0 Mobile Safari/537.36 MicroMessenger/8.0.49',
}
const button = (within, name) => within.getByRole('button', { name, exact: true })
const linksIn = (message) => message.match(/http:\S+\/task#\S+/g) ?? []

/** The clerk's console on an address that is no secure context, and a chat window beside it. */
async function clerkAt(url, root, password) {
  const args = ['--host-resolver-rules=MAP box.test 127.0.0.1', '--no-proxy-server']
  const browser = await contextIn(join(root, 'clerk'), { args, viewport: { width: 1366, height: 768 } })
  const [chat, desk] = [await browser.newPage(), await browser.newPage()]
  await chat.setContent('<textarea></textarea>')
  await desk.goto(`${url.replace('127.0.0.1', 'box.test')}/app`)
  await desk.fill('input[autocomplete=username]', 'duty')
  await desk.fill('input[type=password]', password)
  await desk.keyboard.press('Enter')
  await desk.locator('.queue').waitFor()
  assert(await desk.evaluate(() => !navigator.clipboard), 'the page has the clipboard API, which one on plain HTTP has not')
  async function paste() {
    await chat.bringToFront()
    await chat.fill('textarea', '')
    await chat.keyboard.press('Control+v')
    const text = await until('the chat has a message', () => chat.inputValue('textarea'))
    await desk.bringToFront()
    return text
  }
  /** Waits until the page says that a message was copied, and returns what arrives in the chat. That must be what she saw. */
  async function copied(card) {
    await card.getByText('已复制，请粘贴').waitFor()
    const text = await paste()
    assert(text === await card.locator('textarea').inputValue(), `the chat got something else: ${text}`)
    return text
  }
  return { desk, copied }
}

/** A cadre's phone, which remembers the name that was typed once. */
async function cadreOf(village, context) {
  const page = await (await context(weChat)).newPage()
  const name = `${village[0]}主任`
  async function open(link, words) {
    await until(`the link shows ${words}`, async () => {
      await page.goto('about:blank')
      await page.goto(link)
      await page.locator('main:not(:has([data-opens])) h1').waitFor()
      return (await page.locator('main').innerText()).includes(words)
    })
  }
  async function answer(reply, text, photo) {
    if (!(await page.getByLabel('您的姓名').inputValue())) await page.getByLabel('您的姓名').fill(name)
    if (text) await page.locator('textarea').fill(text)
    if (photo) await page.getByLabel('照片').setInputFiles({ name: 'done.png', mimeType: 'image/png', buffer: await page.screenshot() })
    await Promise.all([page.waitForEvent('load'), button(page, reply).click()])
    await page.getByRole('status').getByText('已提交').waitFor()
  }
  return { page, name, open, answer }
}

/** Pastes words and photos together, as a chat program puts them on the clipboard. */
const pasteInto = (target, text, colours) => target.evaluate(async (element, [text, colours]) => {
  const clipboardData = new DataTransfer()
  clipboardData.setData('text/plain', text)
  for (const fillStyle of colours) {
    const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 240 })
    Object.assign(canvas.getContext('2d'), { fillStyle }).fillRect(0, 0, 320, 240)
    clipboardData.items.add(new File([await new Promise((done) => canvas.toBlob(done))], 'image.png', { type: 'image/png' }))
  }
  element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
}, [text, colours])

export default async function ({ url, root, password, context, test }) {
  const api = await staff(url, 'duty')
  const { desk, copied } = await clerkAt(url, root, password)
  const cadres = Object.fromEntries(await Promise.all(villages.map(async (village) => [village, await cadreOf(village, context)])))
  const matters = subjects.map((subject, i) => ({ subject, title: villages[i % 5] + subject, village: villages[i % 5] }))
  const [returned, redone, pasted] = [matters[1], matters[2], matters[9]]
  const [card, form] = [desk.locator('.task-message'), desk.locator('.step')]
  const get = (m) => api('GET', `/records/${m.id}`)
  const reaches = (m, state) => until(`${m.title} is ${state}`, async () => (await get(m)).state === state)
  const copies = async (m) => (await get(m)).timeline.filter((e) => e.step === 'task_copied')
  const rowButton = (m, name) => button(desk.locator('.queue tr', { hasText: m.title }), name)
  const toInbox = () => desk.locator('nav').getByRole('link', { name: /^工作台/ }).first().click()
  async function reports(m, result) {
    const [cadre, before] = [cadres[m.village], (await get(m)).files.length]
    await cadre.open(m.link, m.subject)
    await cadre.answer('已办好', (m.result = result), true)
    await until(`the photo of ${m.title} is there`, async () => (await get(m)).files.length > before)
    await reaches(m, 'resolved')
  }

  await test('ten calls go to five villages, each with 3 clicks from any page to the message in the chat', async () => {
    for (const m of matters) {
      const hands = await effort(desk)
      await hands.click(desk.getByRole('link', { name: /接报登记/ }))
      await desk.locator('#f-title:focus').waitFor()
      for (const words of [m.title, caller.phone, caller.name]) {
        await hands.type(words)
        await hands.press('Tab')
      }
      if (matters.indexOf(m) < 2) await hands.click(desk.locator('.units').getByRole('button', { name: `登记并交${m.village}` }))
      else { // The village need not be among the proposed units.
        await desk.locator('.units .btn').first().waitFor()
        await hands.click(desk.locator('#f-to'))
        await hands.type(m.village)
        await desk.locator('.el-select-dropdown__item.is-hovering:visible', { hasText: m.village }).waitFor()
        await hands.press('Enter')
        await hands.press('Control+Enter')
      }
      await card.waitFor()
      m.id = desk.url().split('/').pop()
      assert(!(await copies(m)).length, 'the history says “copied” before anything was')
      await hands.click(button(card, '复制消息'))
      const message = await copied(card)
      await hands.atMost('register, dispatch, copy', { forms: 1, clicks: 3 })
      const { number } = await get(m)
      assert([number, m.village, m.subject, '期限'].every((part) => message.includes(part)), message)
      assert(!message.includes(caller.name) && !message.includes(caller.phone), `the caller is in ${message}`)
      assert((m.link = linksIn(message)[0]), `there is no link in ${message}`)
    }
    await desk.locator('.timeline').getByText('已复制交办消息').waitFor()
    await look(desk, 'tasklink-matter')
    await accessible(desk, 'a matter with its message')
  })

  await test('opening a link does nothing, and its answers are the village’s steps under the typed name', async () => {
    const [m, cadre] = [matters[0], cadres[villages[0]]]
    await cadre.open(m.link, m.subject)
    await look(cadre.page, 'tasklink-link')
    await accessible(cadre.page, 'the page of a link')
    assert(await cadre.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page is wider than the phone')
    assert(!new RegExp(`${caller.name}|${caller.phone}`).test(await cadre.page.content()), 'the page names the caller')
    assert((await get(m)).state === 'dispatched', 'opening the link took a step')
    await cadre.answer('收到')
    await reaches(m, 'in_progress')
    await cadre.answer('报进展', '已叫保洁车，下午到。')
    await look(cadre.page, 'tasklink-progress')
    await desk.goto(new URL(`/app/r/${m.id}`, desk.url()).href)
    await desk.locator('.timeline li', { hasText: '已叫保洁车' }).filter({ hasText: cadre.name }).getByText('通过链接回复').waitFor()
    await look(desk, 'tasklink-history')
  })

  await test('the desk sees who has not answered, and chases a village with one message', async () => {
    await toInbox()
    await button(desk, '按单位催办').click()
    const [first, second] = villages.map((name) => desk.getByRole('dialog').getByRole('region', { name }))
    await first.getByText(/^1 件没有回复/).waitFor()
    await second.getByText(/^2 件没有回复/).waitFor()
    await look(desk, 'tasklink-chasing')
    await button(second, '复制消息').press('Enter')
    assert(linksIn(await copied(second)).sort().join() === [matters[1].link, matters[6].link].sort().join(), 'it has other links')
    await second.getByText('上次催办消息').waitFor()
    await look(desk, 'tasklink-chased')
    await accessible(desk, 'chasing')
    await desk.keyboard.press('Escape')
  })

  await test('after 办不了 the matter goes to the next village in 3 clicks, and the old link ends', async () => {
    const [m, cadre] = [returned, cadres[returned.village]]
    await cadre.open(m.link, m.subject)
    await cadre.answer('办不了', '那盏灯在大溪村地界。')
    const hands = await effort(desk)
    await hands.click(rowButton(m, '交办'))
    await form.getByText('那盏灯在大溪村地界。').waitFor()
    await look(desk, 'tasklink-returned')
    await desk.locator('#f-to:focus').waitFor()
    await hands.type('dxc')
    await desk.locator('.el-select-dropdown__item:visible', { hasText: '大溪村' }).waitFor()
    await hands.press('Enter')
    await hands.click(form.locator('.send'))
    await hands.click(button(card, '复制消息'))
    const message = await copied(card)
    await hands.atMost('dispatch again, copy', { forms: 1, clicks: 3, keys: 4 })
    await look(desk, 'tasklink-inbox')
    await accessible(desk, 'the inbox with a message')
    await cadre.open(m.link, '有人回复“办不了”，已退回值班室')
    Object.assign(m, { village: '大溪村', link: linksIn(message)[0] })
  })

  await test('a redo is typed once, and a copy that fails is not recorded', async () => {
    const m = redone
    await reports(m, '垃圾清了一半。')
    await rowButton(m, '核实结果').click()
    await button(form, '核实不通过，重办').click()
    await choose(desk, 'f-reason', '办理不到位')
    await desk.fill('#step-note', '下游那一段也要清。')
    await desk.keyboard.press('Control+Enter')
    await until('the message asks for the redo', async () => /重办[^]*下游那一段也要清/.test(await card.locator('textarea').inputValue()))

    const before = (await copies(m)).length
    await desk.evaluate(() => { document.execCommand = () => false })
    await desk.keyboard.press('Alt+c')
    await card.getByText('没有复制成功').waitFor()
    await look(desk, 'tasklink-not-copied')
    assert((await copies(m)).length === before, 'the history says “copied” of what was not')
    await desk.evaluate(() => { delete document.execCommand })
    await desk.keyboard.press('Control+c')
    m.link = linksIn(await copied(card))[0]
    await until('the copy by hand is recorded', async () => (await copies(m)).length === before + 1)
    await cadres[m.village].open(m.link, '下游那一段也要清')
  })

  await test('nine results come by link, and each is closed in 2 clicks with its words and photo in view', async () => {
    const byLink = matters.filter((m) => m !== pasted)
    await Promise.all(villages.map(async (village) => {
      for (const m of byLink.filter((x) => x.village === village)) await reports(m, `第 ${matters.indexOf(m) + 1} 件已处理好，请看照片。`)
    }))
    await desk.reload()
    await desk.locator('.queue').waitFor()
    const more = desk.locator('.queue tr', { hasText: '待核实' }).getByRole('button', { name: /展开|还有/ })
    if (await more.count()) await more.click()
    for (const m of byLink) {
      const hands = await effort(desk)
      await hands.click(rowButton(m, '核实结果'))
      await form.locator('.reviewed', { hasText: m.result }).getByText(cadres[m.village].name).waitFor()
      await until('its one photo shows', () => form.locator('.gallery img').evaluate((img) => img.naturalWidth > 0))
      if (m === redone) {
        await look(desk, 'tasklink-check')
        await accessible(desk, 'the check of a result')
      }
      await hands.click(button(form, '核实并办结'))
      await form.waitFor({ state: 'detached' })
      await hands.atMost('check and close', { forms: 1, clicks: 2, keys: 0 })
      const { state, fields } = await get(m)
      assert(state === 'closed' && fields.result.v === m.result, `${m.title} is ${state} with ${fields.result.v}`)
    }
    await cadres[redone.village].open(redone.link, '这件事已办结，辛苦了')
  })

  await test('an answer in the chat is pasted with its photos, and no result is recorded while one of them fails', async () => {
    const m = pasted
    await rowButton(m, '代录结果').click()
    await pasteInto(form.locator('.send'), '垃圾已运走，立了告示牌。', ['#9db08c', '#b0a08c'])
    await form.locator('.result-photos img').nth(1).waitFor()
    await form.getByText('已核实，同时办结').click()
    let uploads = 0
    await intercept(desk, '**/files?*', (request) => (++uploads === 2 ? request.abort() : request.continue()))
    await form.locator('.send').click()
    await form.getByText('第 2 张照片没有传上去').waitFor()
    await look(desk, 'tasklink-pasted')
    await accessible(desk, 'a pasted result')
    assert((await get(m)).state === 'dispatched', 'the result was recorded without its photo')
    await form.locator('.send').click()
    await reaches(m, 'closed')
    const { fields, files } = await get(m)
    assert(fields.result.v === '垃圾已运走，立了告示牌。' && files.length === 2 && uploads === 3, `${files.length} photos after ${uploads} uploads`)
  })
}
