// What the walks of citizens, firms and villages share: a phone at the portal, and a gateway that keeps its messages.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { accessible } from './accessible.mjs'
import { assert, patience, person, until } from './kit.mjs'
import { look } from './picture.mjs'

export const phone = { viewport: { width: 390, height: 844 }, locale: 'zh-CN' }

/** Signs somebody in to the API. Each call returns the body of its answer, and fails on a refusal. */
export async function staff(url, username) {
  const call = await person(url, username)
  return async (method, path, body) => {
    const answer = await call(method, path, body)
    assert(answer.status < 300, `${path}: ${JSON.stringify(answer.body)}`)
    return answer.body
  }
}

/** Gives the box a gateway for text messages, and returns the list of what it is sent. */
export async function gateway(url) {
  const messages = []
  const server = createServer(async (request, answer) => {
    messages.push(JSON.parse(Buffer.concat(await request.toArray())))
    answer.end()
  }).listen(0, '127.0.0.1').unref()
  await once(server, 'listening')
  await (await staff(url, 'sysadmin'))('PUT', '/gateway', { sms: { address: `http://127.0.0.1:${server.address().port}` }, voice: {} })
  return messages
}

/** Waits until the open form is two seconds old. The portal takes a form that is sent sooner for a robot's. */
export const formIsOldEnough = (page) => until('the form is two seconds old', () =>
  page.evaluate(() => performance.now() - performance.getEntriesByType('navigation')[0].responseStart > 2050))

/** Opens a receipt until it shows some words. A number that has not reached the portal counts as a guess, so the pauses grow long. */
export const readReceipt = (page, portal, { number, words }, wanted) => until(`the receipt shows ${wanted}`, async () => {
  await page.goto(`${portal}/receipt`)
  await page.getByLabel('12 位编号').fill(number)
  await page.getByLabel('四个词').fill(words)
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: '查看' }).click()])
  return (await page.locator('main').innerText()).includes(wanted)
}, patience, 3000)

/** Wraps a page at the portal. */
export function visitor(page, portal) {
  const sizes = []
  page.on('response', (r) => r.request().isNavigationRequest() && sizes.push(r.body().then((b) => b.length, () => 0)))
  async function submit(name, within = page) {
    await formIsOldEnough(page)
    await Promise.all([page.waitForEvent('load'), within.getByRole('button', { name, exact: true }).click()])
    assert(!(await page.locator('.fault').count()), (await page.locator('.fault').allInnerTexts()).join())
  }
  const shows = async (words) => (await page.locator('main').innerText()).includes(words)
  return {
    page,
    submit,
    receipt: async () => ({ number: await page.locator('.number').innerText(), words: await page.locator('.words').innerText() }),
    /** Opens an address until it shows some words. */
    finds: (path, words) => until(`the portal shows ${words}`, async () => (await page.goto(portal + path)) && shows(words)),
    reads: (receipt, wanted) => readReceipt(page, portal, receipt, wanted),
    async check(name) {
      await look(page, name)
      assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} is wider than the phone`)
      assert(Math.max(...(await Promise.all(sizes))) < 30_000, `a page before ${name} has 30 kB or more`)
      await accessible(page, name)
    },
  }
}
