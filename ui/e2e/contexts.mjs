// Every browser context of a walk is opened here. So each page and popup has the box's date and reduced motion,
// and is watched for faults: exceptions, breaches of the content security policy, missing assets, and requests to other hosts.
import { shift, shiftDate } from './clock.mjs'
import { patience } from './kit.mjs'
import { launch, launchIn } from './launch.mjs'

const defaults = { locale: 'zh-CN', reducedMotion: 'reduce' }
const ownAddress = /^(data:|blob:|tel:|https?:\/\/(127\.0\.0\.1|box\.test)[:/])/
const browsers = new Map()

export const contexts = new Set()
/** The faults that no test has been failed for yet. */
export const faults = []

/** Vue hands the exceptions that it catches to console.error. The browser's own notes on failed requests have no arguments. */
const isFault = (message) =>
  (message.type() === 'error' && message.args().length > 0) || /Content.Security.Policy|TypeError/.test(message.text())

/** The console then loads each page when it is opened. Preloading them all costs a new context more than its sign-in. */
const askToSaveData = () => void Object.defineProperty(navigator, 'connection', { value: { saveData: true }, configurable: true })

async function prepare(c, preload) {
  contexts.add(c)
  c.on('close', () => contexts.delete(c))
  c.on('weberror', (e) => faults.push(`${e.page()?.url()} threw ${e.error().stack || e.error().message}`))
  c.on('console', (message) => isFault(message) && faults.push(`${message.page()?.url()} logged ${message.text()}`))
  c.on('request', (request) => ownAddress.test(request.url()) || faults.push(`a page asked another host: ${request.url()}`))
  c.on('response', (answer) => answer.status() === 404 && answer.url().includes('/assets/') && faults.push(`${answer.url()} is missing`))
  c.setDefaultTimeout(patience)
  await c.addInitScript(shiftDate, shift)
  if (!preload) await c.addInitScript(askToSaveData)
  if (process.env.TRACE) await c.tracing.start({ snapshots: true })
  return c
}

/**
 * Opens a context with Playwright's options and two more. `browser` names one of launch.mjs, which is started when it is
 * first needed. `preload` lets the console fetch all its pages ahead, which it needs to work while its box is away.
 */
export async function context({ browser = process.env.BROWSER, preload = false, ...options } = {}) {
  if (!browsers.has(browser)) browsers.set(browser, launch(browser))
  const c = await (await browsers.get(browser)).newContext({ viewport: { width: 1440, height: 900 }, ...defaults, ...options })
  return prepare(c, preload)
}

/** Opens a browser of its own that keeps its profile in a folder. */
export const contextIn = async (folder, options) => prepare(await launchIn(folder, { ...defaults, ...options }))

export async function closeBrowsers() {
  await Promise.allSettled([...browsers.values()].map(async (browser) => (await browser).close()))
  await Promise.allSettled([...contexts].map((c) => c.close()))
  browsers.clear()
}
