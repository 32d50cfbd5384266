// Every kind of page fails its test on an exception. The walks setup, county and browsers prove the same for their own pages.
import { join } from 'node:path'
import { contextIn } from './contexts.mjs'
import { assert, intercept, settled, until } from './kit.mjs'
import { proveWatched } from './planted.mjs'

export default async function ({ url, window, root, context, signIn, test }) {
  const page = await signIn(await context(), 'duty', '/app')

  await test('a page names a request as pending until it is answered', async () => {
    await settled(page)
    let request
    await intercept(page, '**/api/v1/lists/matters', (held) => { request = held }, { times: 1 })
    await page.locator('nav a.place', { hasText: '事项' }).click()
    await until('the list is asked for', () => request)
    assert((await page.evaluate('pendingWork()')).includes('post /lists/matters'), 'the request is not pending')
    await request.continue()
    await settled(page)
    assert(await page.locator('.matters .name').count(), 'nothing is pending before the list is drawn')
  })

  await test('a planted exception is noticed on the console, the wall, the portal and a popup', async () => {
    await proveWatched(page)
    await page.goto(`${url}/wall`)
    await page.waitForSelector('.figures')
    await proveWatched(page)
    await page.goto(window)
    await proveWatched(page, { vue: false })
    const [popup] = await Promise.all([page.context().waitForEvent('page'), page.evaluate((at) => void open(at), `${url}/manual/zh-CN`)])
    await popup.waitForSelector('h1')
    await proveWatched(popup, { vue: false })
  })

  await test('a planted exception is noticed on a phone with a profile on disk', async () => {
    await proveWatched(await signIn(await contextIn(join(root, 'profile')), 'grid', '/m'))
  })

  await test('a part that cannot be downloaded is no exception, and the phone says that it is missing', async () => {
    const c = await context()
    await c.route('**/assets/PhoneBook-*', (request) => request.abort())
    await (await signIn(c, 'grid', '/m#book')).getByText('页面有一部分没有加载出来').waitFor()
  })
}
