// What every walk through the product needs: patience, people, and hands
// for the controls of the console.
export function assert(ok, what) {
  if (!ok) throw new Error(what)
}
/** patience is how long a condition may take on a machine that does much
 *  else; nobody waits longer than until it holds. */
export const patience = Number(process.env.PATIENCE ?? 60_000)
/** Asks until the answer is truthy, and returns it. The pauses grow up to `longestPause`. */
export async function until(what, f, ms = patience, longestPause = 200) {
  const end = performance.now() + ms
  for (let pause = 25; ; pause = Math.min(2 * pause, longestPause)) {
    const v = await f()
    if (v) return v
    if (performance.now() > end) throw new Error(`timeout: ${what}`)
    await timePasses(pause)
  }
}

/** Lets time pass, for a test of what passing time does. Anything else waits for a condition. */
export const timePasses = (ms) => new Promise((resume) => setTimeout(resume, ms))

/** Waits until a frame has been drawn with nothing pending before or after it (src/shared/pending.ts). */
export const settled = (p) => until('nothing is pending', () => p.evaluate(async () => {
  const idle = () => !document.getElementById('app') || window.pendingWork?.().length === 0 // The manual has no scripts.
  if (!idle()) return false
  await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))
  return idle()
}))

/**
 * Intercepts requests of a page that is already open, with the arguments of `page.route`. That call returns before a busy page
 * has switched over, so a key or a click can overtake it. This one waits until a request of the page has been intercepted.
 */
export async function intercept(p, url, handle, options) {
  await p.route(url, async (...request) => {
    try {
      await handle(...request)
    } catch (e) {
      if (!/has been (disposed|closed)|context disposed/.test(e.message)) throw e // The test may close the page during a request.
    }
  }, options)
  await p.route('**/intercepted', (request) => request.fulfill({ body: 'yes' }))
  await until('requests are intercepted', () => p.evaluate(async () => (await (await fetch('/intercepted')).text()) === 'yes'))
  await p.unroute('**/intercepted')
}

/** unfold opens the optional part of a step's form if the control is in it. */
const unfold = (control) => control.evaluate((e) => e.closest('details.rest')?.setAttribute('open', ''), null, { timeout: patience })

/** choose takes a value of a list: what fits the typed words, by Enter. */
export async function choose(p, id, words, within = p) {
  const control = within.locator(`[id="${id}"]`)
  await unfold(control)
  await control.waitFor({ timeout: patience })
  if ((await control.getAttribute('role')) === 'radiogroup') return control.getByText(words, { exact: true }).click()
  if (await control.evaluate((e) => e.matches('select'))) {
    return control.selectOption({ label: (await control.locator('option', { hasText: words }).first().textContent()).trim() })
  }
  const list = p.locator(`[id="${await control.getAttribute('aria-controls')}"]`)
  // Vue leaves a list on the screen that is opened and closed within two frames while it still fades out, so that must end first.
  if ((await control.getAttribute('aria-expanded')) === 'false') await list.waitFor({ state: 'hidden', timeout: patience })
  await control.fill(words)
  const wanted = /[\u4e00-\u9fff]/.test(words) ? words : '' // Initials do not appear in the choice that they find.
  await until(`${words} is the first choice of ${id}`, async () => {
    assert(await control.evaluate((e) => e === document.activeElement), `${id} lost the focus while ${words} was typed`)
    return (await list.locator('.el-select-dropdown__item:visible').allInnerTexts())[0]?.includes(wanted)
  })
  await p.keyboard.press('Enter')
  if (await control.evaluate((e) => !!e.closest('.el-select')?.querySelector('.el-tag'))) await p.keyboard.press('Tab')
}
/** write fills a text, a number, a date or a time. */
export async function write(p, id, text) {
  const control = p.locator(`[id="${id}"]`)
  await unfold(control)
  await control.blur({ timeout: patience }) // A dialog may have begun with this field, and then its calendar is closed.
  await control.fill(text, { timeout: patience })
  if (!/^\d{4}-\d\d-\d\d/.test(text)) return
  // The calendar opens by itself, and would stand over what comes next.
  const calendar = p.locator('.el-picker-panel:visible')
  await calendar.waitFor({ timeout: patience })
  await p.keyboard.press('Enter')
  await calendar.waitFor({ state: 'detached', timeout: patience })
}
/** Picks files once the input is enabled. Playwright would set them on a disabled one, and a busy page ignores that. */
export async function pick(input, files) {
  await until('files can be picked', () => input.isEnabled())
  await input.setInputFiles(files)
}

/** tick sets a box of the open dialog by its words. */
export const tick = (p, words) => p.locator('.step .check', { hasText: words }).first().click({ timeout: patience })

const detailsOf = (p, step) => p.locator('.actions').getByRole('button', { name: `${step}：填写详情`, exact: true })
/** Finds the button of a step: in the head, in a banner, in the menu, or under one of the menu's tasks. */
export async function offered(p, step) {
  const button = p.locator('.actions, .notices, article > header').getByRole('button', { name: step, exact: true }).first()
  const opener = p.locator('article').getByRole('button', { name: /^更多操作/ })
  const [tasks, back] = [p.locator('.entries .leads'), p.locator('.entries .back')]
  let looked = 0
  await until(`${step} is offered`, async () => {
    if (await button.count()) return button.isEnabled()
    if (!(await opener.count())) return false
    if ((await opener.getAttribute('aria-expanded')) !== 'true') await opener.click()
    else if (await back.count()) await back.click()
    else await tasks.evaluateAll((all, n) => all[n % all.length]?.click(), looked++)
  }, patience, 25)
  return button
}
/** Opens the correction of a value by the title of its field, also if it is empty. */
export async function correct(p, field) {
  const value = p.getByTitle(`更正${field}`, { exact: true }).first()
  await p.waitForSelector('.add-value')
  if (await value.count()) await value.click()
  else {
    await p.locator('.add-value').evaluate((e) => { e.open = true })
    await p.locator('.add-value').getByRole('button', { name: field, exact: true }).click()
  }
  await p.waitForSelector('.step', { timeout: patience })
}
/** openMore opens the form of a step of the open record, also if one click would take it. */
export async function openMore(p, step) {
  const button = await offered(p, step)
  await ((await detailsOf(p, step).count()) ? detailsOf(p, step) : button).click({ timeout: patience })
  await p.waitForSelector('.step', { timeout: patience })
}
/** act takes a step of the open record: with one click where that is enough and nothing is to be filled in, else through its form. */
export async function act(p, step, fill) {
  const button = await offered(p, step)
  if (fill || !(await detailsOf(p, step).count())) return openMore(p, step).then(() => confirm(p, fill))
  await p.evaluate(() => document.querySelector('.undo-notice > :last-child')?.click()) // The notice of the step before.
  await button.click({ timeout: patience })
  const outcome = p.locator('.undo-notice, .step').first()
  await outcome.waitFor({ timeout: patience })
  if (await p.locator('.step').count()) return confirm(p)
  assert(!(await p.locator('.undo-notice.failed').count()), `refused: ${await outcome.innerText()}`)
}
export const more = act
async function confirm(p, fill = async () => {}) {
  await p.waitForSelector('.step', { timeout: patience })
  await p.evaluate(() => document.querySelector('.step details.rest')?.setAttribute('open', ''))
  await fill()
  await p.keyboard.press('Control+Enter')
  try {
    await p.waitForSelector('.step', { state: 'detached', timeout: patience })
  } catch {
    throw new Error(`refused: ${(await p.locator('.step .error, .step .field-error').allInnerTexts()).join(' ')}`)
  }
}

/** takeCall writes down a call of 枫源村 by keyboard alone, from any page, and
 *  gives the number of keystrokes. */
export async function takeCall(p, subject, caller) {
  let keys = 0
  const type = async (text) => {
    keys += text.length
    await p.keyboard.type(text)
  }
  const press = async (key) => {
    keys++
    await p.keyboard.press(key)
  }
  const offered = (text) =>
    until(`${text} is offered`, async () =>
      (await p.locator('.el-select-dropdown__item:visible').allInnerTexts()).some((t) => t.includes(text)),
    )
  await press('Alt+n')
  await until('focus in the subject', () => p.evaluate(() => document.activeElement?.id === 'f-title'))
  await type(subject)
  await press('Tab')
  await type(caller)
  await press('Tab')
  await press('Tab') // The caller gives no name.
  await type('fyc') // initials
  await offered('枫源村')
  await press('Enter')
  await press('Tab')
  await type('msfw')
  await offered('民生服务')
  await press('Enter')
  await press('Tab')
  await press('ArrowRight') // urgent
  await press('Control+Enter')
  await p.waitForURL(/\/app\/r\//)
  return keys
}

/** person signs in and speaks to the box as the console does. */
export async function person(url, username, password = 'fengqiao-2026') {
  let headers = {}
  const send = (path, request, type = 'application/octet-stream') => fetch(`${url}/api/v1${path}`, {
    ...request,
    headers: { ...headers, 'Content-Type': type, 'Idempotency-Key': `e2e-${Math.random().toString(36).slice(2)}` },
  })
  const call = async (method, path, body, type = 'application/json') => {
    const r = await send(path, { method, body: body === undefined || typeof body === 'string' ? body : JSON.stringify(body) }, type)
    const text = await r.text()
    return { status: r.status, headers: r.headers, body: text ? JSON.parse(text) : undefined }
  }
  const s = await call('POST', '/session', { username, password })
  assert(s.status < 300, `${username} cannot sign in: ${JSON.stringify(s.body)}`)
  headers = { Cookie: s.headers.getSetCookie().map((c) => c.split(';')[0]).join('; '), 'X-CSRF-Token': s.body.csrf }
  const as = (path, request) => fetch(`${url}/api/v1${path}`, { ...request, headers: { ...request.headers, Cookie: headers.Cookie } })
  const cookies = [...headers.Cookie.matchAll(/([^ =]+)=([^;]+)/g)].map(([, name, value]) => ({ name, value, url })) // for a browser
  return Object.assign(call, { fetch: send, as, cookie: headers.Cookie, cookies })
}

/** Acknowledges every alarm that rings for a person. Until then, a cry for help keeps the wall from later emergencies. */
export async function acknowledgeAll(who) {
  for (const a of (await who('GET', '/alarms')).body.items) {
    if (a.state === 'raised') await who('POST', `/records/${a.id}/steps/acknowledge`, { seen: a.version })
  }
}
