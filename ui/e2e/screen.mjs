// A wall opened for a measurement.
import { chromium } from 'playwright-core'
import { person } from './kit.mjs'
import { launchWebEngine } from './launch.mjs'

const weak = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
] // no WebGL, as on a PC whose graphics card is blocked

/** launchOld stands in for a browser with contexts: each is an engine of its own, with its one page. */
function launchOld(flags) {
  const engines = []
  async function newPage({ viewport }) {
    const engine = await launchWebEngine(viewport, flags.filter((f) => !f.includes(' '))) // it parts its flags at every blank
    const page = engine.newPage()
    engines.push(engine)
    Object.assign(page.context(), { newPage: () => page, close: engine.close })
    return Object.assign(page, { close: engine.close })
  }
  return { newPage, newContext: async (options) => (await newPage(options)).context(), close: () => engines.forEach((e) => e.close()) }
}
/** launch: BROWSER=chromium87 measures the wall in the oldest engine. The wrapper that Debian puts before today's asks for a GPU. */
export const launch = (...flags) => (process.env.BROWSER === 'chromium87' ? launchOld(flags) : chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/lib/chromium/chromium',
  args: [...weak, ...flags],
  ignoreDefaultArgs: ['--enable-unsafe-swiftshader'],
}))

const cookies = new WeakMap() // by page: the old engine does not tell its own

export async function openPage(browser, url, path, { width = 1920, height = 1080, prepare } = {}) {
  const context = await browser.newContext({ viewport: { width, height }, locale: 'zh-CN' })
  const page = await context.newPage()
  page.setDefaultTimeout(120_000) // a slow PC is the point
  cookies.set(page, (await person(url, 'duty')).cookie)
  const chrome = await context.newCDPSession(page)
  for (const [, name, value] of cookies.get(page).matchAll(/([^ =]+)=([^;]+)/g))
    await chrome.send('Network.setCookie', { url, name, value })
  await prepare?.(page)
  await page.goto(url + path)
  return page
}
export async function openWall(browser, url, options) {
  const page = await openPage(browser, url, '/wall', options)
  await page.waitForSelector('.page .area, .page canvas')
  return page
}

/** rewriteSnapshot changes what the box says before the wall reads it. */
export const rewriteSnapshot = (page, change) => page.route('**/api/v1/wall/snapshot*', async (route) => {
  const snapshot = await (await fetch(route.request().url(), { headers: { Cookie: cookies.get(page) } })).json()
  change(snapshot)
  await route.fulfill({ json: snapshot })
})
