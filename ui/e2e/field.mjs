// A grid member's day in the hills: three taps, no signal, a round, a call-out.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { shiftDate } from './clock.mjs'
import { contextIn } from './contexts.mjs'
import { assert, intercept, person, settled, timePasses, until } from './kit.mjs'
import { everyEvent, kept, lineTo, photo, pocket, signInAt } from './line.mjs'

export default async function ({ url, context, signIn, test }) {
  const [desk, member] = await Promise.all(['duty', 'grid'].map((who) => person(url, who)))
  const places = (await desk('GET', '/organisations')).body.items
  const grid = (await member('GET', '/session')).body.grants[0].organisation
  const home = places.find((o) => o.code === places.find((x) => x.code === grid).parent)
  const other = places.find((o) => o.name === '枫源村')
  const at = (o, east = 0, north = 0) => ({ longitude: (o.lng + east) / 1e6, latitude: (o.lat + north) / 1e6, accuracy: 12 })
  const look = (page, name, fullPage = true) =>
    process.env.PICTURES && page.screenshot({ path: `${process.env.PICTURES}/field-${name}.png`, fullPage })

  const line = await lineTo(url)
  const profile = mkdtempSync(join(tmpdir(), 'fengqiao-phone-'))
  let browser, phone
  async function switchOn(prepare) {
    await browser?.close()
    browser = await contextIn(profile, { ...pocket, permissions: ['geolocation'], geolocation: at(other) })
    await open(prepare)
  }
  async function open(prepare = () => undefined) {
    phone = await browser.newPage()
    phone.on('dialog', (d) => d.accept())
    // Only the service worker may serve the page without a signal. The HTTP cache would expire by the machine's real date.
    const chrome = await browser.newCDPSession(phone)
    await chrome.send('Network.enable')
    await chrome.send('Network.setCacheDisabled', { cacheDisabled: true })
    await prepare()
    await phone.goto(`${line.url}/m`)
  }
  const press = (name, within = phone) => within.getByRole('button', { name, exact: true }).click()
  const parcel = (words) => phone.locator('.parcel', { hasText: words })
  async function report(words) {
    await phone.getByRole('link', { name: '不拍照，直接上报' }).click()
    await phone.getByLabel('说一句').fill(words)
    await press('发送')
    await parcel(words).waitFor()
  }
  const arrived = (words) => until(`${words} arrives`, async () => (await everyEvent(member, words)).get(words))
  async function signal() {
    line.set('up')
    await phone.evaluate(() => window.dispatchEvent(new Event('online')))
  }
  /** enter signs in where the browser has forgotten that with its end. */
  async function enter(who = 'grid') {
    await signInAt(phone, who)
    await phone.locator('.phone:not(.closed) .camera').waitFor()
  }
  async function dispatched(title) {
    const fields = { title, type: '01', village: home.code, place: '老街 3 号门口', reporter_phone: '13905850321',
      point: { lng: home.lng + 3000, lat: home.lat } }
    const { body } = await desk('POST', '/records', { kind: 'event', step: 'register', fields })
    const { text, draft } = (await desk('GET', `/records/${body.id}`)).body.wording
    await desk('POST', `/records/${body.id}/steps/dispatch`, { inputs: { to: grid }, wording: text || draft, contact: true })
    await phone.locator('.task', { hasText: title }).getByRole('button', { name: '签收', exact: true }).waitFor()
    return body.id
  }
  let picture

  await test('a report takes three taps, and has its picture, its place and its village', async () => {
    await switchOn()
    await enter()
    await kept(phone)
    line.set('cut') // right after the first sign-in
    await phone.reload()
    await phone.locator('.task').first().waitFor()
    await signal()
    await look(phone, 'day')
    picture = await photo(phone)
    await phone.locator('.camera input').setInputFiles(picture)
    await press('垃圾杂物')
    await phone.getByText('已定位').waitFor()
    await phone.locator('.photos img').waitFor()
    await look(phone, 'report')
    await press('发送')
    await phone.locator('.parcel[data-state=accepted]').waitFor()
    const [made] = await arrived('垃圾杂物')
    assert(made.village === other.code && made.fields['point/exact'].v === `${other.lng},${other.lat}`, JSON.stringify(made.fields))
    assert(made.files.length === 1 && made.files[0].size < 400_000, `${picture.buffer.length} bytes became ${made.files[0]?.size}`)
    const duty = await signIn(await context(), 'duty', `/app/r/${made.id}`)
    await duty.waitForFunction(() => document.querySelector('.gallery img')?.naturalWidth === 400)
    await look(duty, 'desk')
    await duty.locator('.gallery button').click()
    await duty.waitForFunction(() => document.querySelector('.viewer img')?.naturalWidth > 1000)
    await duty.keyboard.press('Escape')
    await duty.locator('.viewer').waitFor({ state: 'detached' })
    await duty.context().close()
  })

  await test('a finger moves the place; large letters and sunlight leave nothing off the screen', async () => {
    await press('大字')
    await press('强光')
    await look(phone, 'sun')
    await phone.getByRole('link', { name: '不拍照，直接上报' }).click()
    await phone.getByText('已定位').waitFor()
    assert(await phone.evaluate(() => document.documentElement.scrollWidth <= 390), 'the report is wider than the phone')
    await press('地图')
    await phone.locator('.map canvas').first().scrollIntoViewIfNeeded()
    const box = await phone.locator('.map').boundingBox()
    await phone.mouse.move(box.x + 200, box.y + box.height / 2)
    await phone.mouse.down()
    await phone.mouse.move(box.x + 180, box.y + box.height / 2, { steps: 5 })
    await phone.mouse.up()
    await phone.getByText('位置已在地图上选定').waitFor()
    await look(phone, 'pin')
    await phone.getByLabel('说一句').fill('挪过的位置')
    await press('发送')
    const [made] = await arrived('挪过的位置')
    assert(Number(made.fields['point/exact'].v.split(',')[0]) > other.lng + 500, made.fields['point/exact'].v)
    await press('大字')
    await press('强光')
  })

  await test('without a signal the page opens and a matter is done; all arrives once, a year off the clock', async () => {
    const id = await dispatched('老街窨井盖破损')
    assert(!(await desk('GET', `/records/${id}`)).body.dispatch.read_at, 'to keep it counts as reading it')
    await kept(phone)
    const wrong = () => phone.addInitScript(shiftDate, -365 * 86_400_000)
    await switchOn(wrong)
    await phone.locator('.camera').waitFor({ state: 'attached' })
    if (!(await phone.evaluate(async () => (await fetch('/api/v1/session')).ok))) await enter()
    await phone.locator('.task', { hasText: '老街 3 号门口' }).waitFor()
    await until('it is on the disk', () => phone.evaluate((keys) => new Promise((found) => {
      indexedDB.open('kept').onsuccess = ({ target: { result: db } }) => {
        db.transaction('pack').objectStore('pack').getAllKeys().onsuccess = (e) => found(keys.every((k) => e.target.result.includes(k)))
        db.close()
      }
    }), ['bench', 'phonebook', `r/${id}/taken`]))
    line.set('cut')
    await phone.reload()
    const task = phone.locator('.task', { hasText: '老街窨井盖破损' })
    await press('签收', task)
    await press('报结果', task)
    await phone.fill('#f-result', '已换新盖')
    await phone.locator('.step input[capture]').setInputFiles(picture)
    await press('报结果', phone.locator('.step'))
    await parcel('报结果').waitFor()
    await look(phone, 'matter')
    await phone.getByRole('link', { name: '返回' }).click()
    await report('山路落石')
    await look(phone, 'offline')
    await phone.getByRole('link', { name: '通讯录' }).click()
    await phone.getByText('骆建平').waitFor()
    await look(phone, 'book', false)
    await phone.getByRole('link', { name: '地图' }).click()
    await phone.locator('.map canvas').first().waitFor()
    await look(phone, 'map')

    await switchOn(wrong)
    await parcel('山路落石').waitFor()
    await browser.clearCookies() // and the session has ended
    await signal()
    await phone.getByRole('link', { name: '先写上报' }).click()
    await press('消防隐患')
    await press('发送')
    await signInAt(phone, 'grid')
    await arrived('消防隐患')
    const made = await arrived('山路落石')
    const done = (await desk('GET', `/records/${id}`)).body
    assert(made.length === 1 && Math.abs(Date.now() - (made[0].fields.occurred_at?.v ?? Date.now())) < 3_600_000, JSON.stringify(made))
    const steps = done.timeline.map((e) => e.step).join() // The contact and the wording are notes.
    assert(steps === 'register,note,note,dispatch,sign,resolve,attach', steps)
    assert(done.files[0].name.startsWith('after-'), done.files[0].name)
  })

  await test('an answer that got lost doubles nothing, and words for a matter that was closed become its note', async () => {
    line.set('deaf')
    await report('答复丢了')
    await arrived('答复丢了')
    await signal()
    await phone.locator('.parcel[data-state=accepted]', { hasText: '答复丢了' }).waitFor()
    assert((await arrived('答复丢了')).length === 1, 'it arrived twice')

    const id = await dispatched('路灯杆歪了')
    await press('电话', phone.locator('.task', { hasText: '路灯杆歪了' }))
    await until('the call is noted', async () => (await desk('GET', `/records/${id}`)).body.timeline.some((e) => e.note?.v.includes('电话')))
    await phone.close() // a desktop's browser asks which program telephones, and takes no clicks meanwhile
    await open()
    const task = phone.locator('.task', { hasText: '路灯杆歪了' })
    await press('签收', task)
    await task.getByRole('button', { name: '报结果', exact: true }).waitFor()
    await until('all has gone', async () => !(await phone.locator('nav b').count()))
    line.set('cut')
    await press('报结果', task)
    await phone.fill('#f-result', '已扶正加固')
    await press('报结果', phone.locator('.step'))
    await parcel('报结果').waitFor()
    await member('POST', `/records/${id}/steps/resolve`, { fields: { result: '另一部手机先办结了' } })
    await phone.getByRole('link', { name: '返回' }).click()
    await signal()
    await phone.locator('.parcel[data-state=refused]').waitFor()
    await look(phone, 'refused')
    await press('作为备注补上')
    await until('the words are there', async () => JSON.stringify((await desk('GET', `/records/${id}`)).body.timeline).includes('已扶正加固'))
  })

  await test('a report that the box does not take is put right in the whole form, and keeps its picture', async () => {
    const strange = (route) => route.request().method() === 'POST'
      ? route.continue({ postData: route.request().postData().replace('"scale"', '"size"') }) : route.continue()
    await intercept(phone, '**/api/v1/records', strange, { times: 1 }) // as if its kind had changed meanwhile
    await phone.locator('.camera input').setInputFiles(picture)
    await phone.getByLabel('说一句').fill('表单变了')
    await press('发送')
    await phone.getByRole('link', { name: '改好再发' }).click()
    await until('the form has it', async () => (await phone.inputValue('#f-title')) === '表单变了')
    await phone.click('.btn.save')
    await until('with its picture', async () => (await arrived('表单变了'))[0].files.length === 1)
  })

  await test('of two people on one phone neither reads or sends what the other wrote', async () => {
    await intercept(phone, '**/api/v1/records', (route) => route.abort())
    await report('甲的上报')
    await press('退出')
    await phone.unrouteAll()
    await enter('village')
    await phone.getByRole('link', { name: '发件箱' }).click()
    await phone.getByText('这七天没有从这部手机发出什么').waitFor()
    await press('退出')
    await enter()
    assert((await arrived('甲的上报'))[0].timeline[0].actor.name === '宣丽萍', 'it came under another name')
  })

  await test('a full phone says so, and sends while its page is open', async () => {
    const chrome = await browser.newCDPSession(phone)
    await chrome.send('Storage.overrideQuotaForOrigin', { origin: line.url, quotaSize: 1 })
    await phone.evaluate(() => { IDBObjectStore.prototype.add = () => { throw new DOMException('', 'QuotaExceededError') } })
    line.set('cut')
    await report('手机满了')
    await phone.getByText('手机存储已满').waitFor()
    await signal()
    await arrived('手机满了')
    await chrome.send('Storage.overrideQuotaForOrigin', { origin: line.url })
    await phone.reload()
  })

  await test('one visit serves patrol, inspection and campaign; the desk sees who has not reported', async () => {
    await browser.setGeolocation(at(home, 2000, 1000))
    await phone.locator('.stop', { hasText: '老街五金厂' }).first().click()
    await phone.getByText(/同时算：(?=.*每日巡查)(?=.*企业安全月查)/).waitFor()
    for (const [i, question] of (await phone.locator('.question').all()).entries()) await press(i === 1 ? '否' : '是', question)
    await phone.locator('.question input[capture]').setInputFiles(picture)
    await phone.locator('.question img').waitFor()
    await phone.getByLabel(/同时报给/).check()
    await look(phone, 'visit')
    await press('上报发现的问题')
    await phone.locator('.stop', { hasText: '村口桥头' }).click()
    await press('到场，一切正常')
    const duty = await signIn(await context(), 'duty', '/app/rounds')
    const card = (title) => duty.locator('.round', { hasText: title })
    await card('每日巡查').getByText('1 处').waitFor()
    await card('矛盾纠纷半月排查').getByText(/已完成 1 \//).waitFor()
    await look(duty, 'board')
    await duty.getByRole('button', { name: '＋ 巡查' }).click()
    await duty.locator('#f-title').waitFor()
    await look(duty, 'plan', false)
    await duty.keyboard.press('Escape')
    await card('企业安全月查').getByRole('link', { name: /未做到：灭火器/ }).click()
    await duty.locator('.gallery img').waitFor()
    await duty.context().close()
  })

  await test('a drill rings a phone in a pocket, which otherwise sleeps, and writes its report', async () => {
    for (const { id } of (await desk('GET', '/callouts')).body.items.filter((c) => c.running)) // of other walks
      assert((await desk('POST', `/callouts/${id}/end`, {})).status === 200, 'a call-out does not end')
    await until('all has gone', async () => !(await phone.locator('nav b, .summons').count()))
    await phone.addInitScript(() => {
      window.woke = 0
      for (const name of ['setTimeout', 'setInterval']) {
        const set = window[name]
        window[name] = (f, ...rest) => set(() => { window.woke++; f() }, ...rest)
      }
    })
    await phone.reload()
    await phone.locator('.stop').first().waitFor()
    const duty = await signIn(await context(), 'duty', '/app/callouts')
    await press('演练一次', duty)
    await press('防汛预警', duty)
    await duty.getByLabel('什么事').fill('枫源村桥头集合')
    await duty.locator('label', { hasText: '宣丽萍' }).getByText('页面响铃').click()
    await duty.locator('label', { hasText: '韩文博' }).getByText('韩文博').click()
    await look(duty, 'call-form', false)
    const hide = (hidden) => phone.evaluate((hidden) => {
      Object.defineProperty(document, 'hidden', { value: hidden, configurable: true })
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))
    }, hidden)
    await hide(true)
    await until('it has come to rest', async () => {
      const before = await phone.evaluate(() => window.woke)
      await timePasses(3000)
      return before === (await phone.evaluate(() => window.woke))
    })
    await press('按这个顺序叫 2 人', duty)
    await phone.locator('.summons').waitFor()
    await hide(false)
    await look(phone, 'called', false)
    await press('马上到')
    await press('已到')
    const drill = duty.locator('.callout', { hasText: '枫源村桥头集合' })
    await press('去不了: 韩文博', drill)
    await until('the desk counts', async () => /^1\D+0\D+1\D+0/.test((await drill.locator('.turnout').first().innerText()).trim()))
    await look(duty, 'turnout')
    await press('结束召集', drill)
    const [paper] = await Promise.all([duty.context().waitForEvent('page'), drill.getByRole('link', { name: '演练报告' }).click()])
    await paper.getByText('第一人到场').waitFor()
    await look(paper, 'drill')
    await duty.context().close()
  })

  await test('a page that opened without a signal asks for a new release when one comes', async () => {
    line.set('cut')
    await phone.reload()
    await phone.locator('.lost').waitFor()
    await settled(phone) // its first try is over
    await phone.evaluate(() => {
      const { update } = ServiceWorkerRegistration.prototype
      ServiceWorkerRegistration.prototype.update = function () { return update.call(this).then(() => { window.asked = true }) }
    })
    await signal()
    await phone.waitForFunction(() => window.asked)
  })

  await test('over plain HTTP the page says what it cannot do, and WeChat is told apart', async () => {
    await browser.close()
    const args = ['--host-resolver-rules=MAP box.test 127.0.0.1', '--no-proxy-server']
    browser = await contextIn(profile, { ...pocket, args, userAgent: 'Mozilla/5.0 (Linux; Android 13) Chrome/116 MicroMessenger/8.0' })
    phone = await browser.newPage()
    await phone.goto(`${line.url.replace('127.0.0.1', 'box.test')}/m`)
    await enter()
    await phone.getByRole('link', { name: /没有信号时打不开/ }).waitFor()
    await settled(phone)
    line.set('cut')
    await report('没有加密也能存')
    await signal()
    assert((await arrived('没有加密也能存'))[0].village === home.code, 'without a place it is not in the own village')
    await phone.getByRole('link', { name: /没有信号时打不开/ }).click()
    for (const words of ['在浏览器打开', '连接没有加密', 'CA 证书']) await phone.getByText(words).waitFor()
    await look(phone, 'check')
  })

  await test('the day stands before the program runs, with a camera that works; it goes with its person', async () => {
    await phone.getByRole('link', { name: '返回' }).click()
    await parcel('没有加密也能存').waitFor()
    await until('it is kept', () => phone.evaluate(() => localStorage.getItem('glimpse')))
    let run
    const held = new Promise((r) => { run = r })
    await phone.route('**/assets/m-*.js', (route) => held.then(() => route.continue()))
    await phone.reload({ waitUntil: 'commit' })
    await phone.locator('#glimpse .task').first().waitFor()
    assert(!(await phone.locator('.parcel').count()), 'the outbox lies open')
    await look(phone, 'glimpse', false)
    const [camera] = await Promise.all([phone.waitForEvent('filechooser'), phone.locator('.camera').click()])
    run()
    await phone.locator('#app .camera').waitFor()
    await camera.setFiles(await photo(phone, 800, 600))
    await phone.locator('.photos img').waitFor()
    await press('退出')
    await phone.locator('.sign').waitFor()
    assert(!(await phone.evaluate(() => localStorage.getItem('glimpse'))), 'the next person would see it')
  })

  await browser?.close()
  line.close()
  rmSync(profile, { recursive: true, force: true })
}
