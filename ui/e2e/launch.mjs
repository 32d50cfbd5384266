// The browsers that the screens must run in: Debian's Chromium and Firefox ESR,
// and an engine as old as that of many offices. `BROWSER=firefox npm run e2e`
// takes all walks through Firefox. Walks open them through contexts.mjs.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { chromium, firefox, selectors } from 'playwright-core'
import { until } from './kit.mjs'

// No software WebGL: old builds hang in it, and no screen needs any.
const flags = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]
/** installed finds a program wherever a system keeps it. */
const installed = (name) => process.env.PATH.split(delimiter).map((dir) => join(dir, name)).find(existsSync)
// A test's page closes before optimised code has repaid its compilation.
const shortLived = ['--js-flags=--no-maglev --no-opt --min-semi-space-size=16', '--in-process-gpu']
const browsers = {
  // Chromium without its own window. The full browser spends most of a short test on setting one up for each context.
  shell: () => chromium.launch({ executablePath: installed('chromium-headless-shell'), args: [...flags, ...shortLived] }),
  chromium: () => chromium.launch({ executablePath: installed('chromium'), args: flags }),
  cached: () => chromium.launch({ executablePath: installed('chromium'), args: flags,
    ignoreDefaultArgs: ['--disable-back-forward-cache'] }),
  chromium87: launchWebEngine,
  firefox: () => firefox.launch({ executablePath: installed('firefox-esr'), channel: 'moz-firefox',
    firefoxUserPrefs: { 'intl.accept_languages': 'zh-CN' } }),
}

const freePort = () =>
  new Promise((found) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address()
      server.close(() => found(port))
    })
  })

/** launchWebEngine opens the one page that this engine has: a browser without
 *  contexts, which takes no options of a new page. */
export async function launchWebEngine({ width, height } = { width: 1440, height: 900 }, more = []) {
  const port = await freePort() // the engine takes no 0
  const engine = spawn('/usr/bin/python3', [fileURLToPath(new URL('webengine.py', import.meta.url)), width, height], {
    env: {
      ...process.env,
      LANG: 'zh_CN.UTF-8',
      QT_QPA_PLATFORM: 'offscreen',
      QT_QUICK_BACKEND: 'software',
      QTWEBENGINE_CHROMIUM_FLAGS: [...flags, ...more].join(' '),
      QTWEBENGINE_REMOTE_DEBUGGING: `127.0.0.1:${port}`,
      ...(process.getuid() === 0 && { QTWEBENGINE_DISABLE_SANDBOX: '1' }),
    },
  })
  const address = await new Promise((found, failed) => {
    let said = ''
    engine.stderr.on('data', (words) => {
      said += words
      const at = said.match(/listening on (ws:\S+)/)
      if (at) found(at[1])
    })
    engine.on('error', failed)
    engine.on('exit', () => failed(new Error(said)))
  })
  const browser = await chromium.connectOverCDP(address, { noDefaults: true })
  // The driver, not the product, asks pages for what came with Chrome 105; a
  // selector engine is the one script that runs in the driver's own world.
  const visibility = () => {
    Element.prototype.checkVisibility ??= function () { return this.getClientRects().length > 0 }
    return { query: () => null, queryAll: () => [] }
  }
  await selectors.register(`visibility${port}`, visibility, { contentScript: true })
  const page = browser.contexts()[0].pages()[0]
  page.keyboard.type = (text) => page.keyboard.insertText(text)
  page.keyboard.press = async (keys) => {
    const named = keys.replace('Control', 'Ctrl').replace('Arrow', '').replace('Enter', 'Return')
    await page.evaluate(() => { // Qt does not confirm a key, so the page does.
      window.keyArrived = false
      window.noteKey ??= (e) => { window.keyArrived ||= !['Control', 'Alt', 'Shift'].includes(e.key) }
      addEventListener('keyup', window.noteKey, true)
    })
    engine.stdin.write(`${named}\n`)
    await until(`${keys} arrives`, () => page.evaluate(() => window.keyArrived))
  }
  async function newContext({ reducedMotion }) {
    await page.emulateMedia({ reducedMotion })
    return Object.assign(page.context(), { newPage: () => page })
  }
  return { newPage: () => page, newContext, close: () => browser.close().finally(() => engine.kill()) }
}
/** launchIn keeps what a browser stores in a folder, for the next one. */
export const launchIn = (folder, { args = [], ...options } = {}) =>
  chromium.launchPersistentContext(folder, {
    executablePath: installed('chromium'), args: [...flags, ...args], locale: 'zh-CN', ...options,
  })
export const launch = (name = 'shell') => browsers[name]()
