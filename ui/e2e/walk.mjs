// Runs one walk in a real browser against a box of its own. run.mjs starts it with the
// name of the walk, the directory that holds its copy of the demo, and a port.
import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { adminTests } from './admin.mjs'
import { browserTests, launch } from './browsers.mjs'
import { countyTests } from './county.mjs'
import { deskTests } from './desk.mjs'
import { disputeTests } from './disputes.mjs'
import { doorTests } from './door.mjs'
import { dutyTests } from './duty.mjs'
import { eraseTests } from './erase.mjs'
import { figureTests } from './figures.mjs'
import { fieldTests } from './field.mjs'
import { filmTests } from './film.mjs'
import { assert, patience, until } from './kit.mjs'
import { lookTests } from './look.mjs'
import { nightTests } from './night.mjs'
import { outboxTests } from './outbox.mjs'
import { registerTests } from './registers.mjs'
import { exampleTests } from './examples.mjs'
import { reportTests } from './report.mjs'
import { setupTests } from './setup.mjs'
import { traceTests } from './traces.mjs'
import { wallTests } from './wall.mjs'
import { outsideTests } from './outside.mjs'
import { windowTests } from './window.mjs'

const [walk, root] = process.argv.slice(2)
const port = Number(process.argv[4])
const tracing = Boolean(process.env.TRACE)

const bin = fileURLToPath(new URL('../../bin/fengqiao', import.meta.url))
const password = 'fengqiao-2026'
let box
const results = []

async function start(args, port) {
  const env = { ...process.env, FENGQIAO_SCAN_PRIORITY: 'normal' } // Other walks would starve the reader of scans.
  const child = spawn(bin, [...args, '--listen', `127.0.0.1:${port}`], { stdio: ['ignore', 'pipe', 'inherit'], env })
  process.once('exit', () => child.kill('SIGKILL')) // A walk that crashes must free its port for the next.
  let out = ''
  child.stdout.on('data', (d) => (out += d))
  return { child, output: () => out }
}
const ended = (p) => new Promise((r) => (p.child.exitCode !== null ? r() : p.child.once('exit', r)))

const ready = join(root, 'ready.json')
const demo = ['demo', '--data', join(root, 'demo'), '--once-ready-file', ready, '--every', '0'] // only the walks report
box = await start(demo, port)
await until('the demo is ready', () => existsSync(ready) || box.child.exitCode !== null, 5 * patience)
const { url, logins, window } = JSON.parse(readFileSync(ready, 'utf8'))

const browser = await launch(process.env.BROWSER)
const foreign = []
async function context(options = {}) {
  const c = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'zh-CN', ...options })
  c.setDefaultTimeout(patience)
  if (tracing) await c.tracing.start({ snapshots: true })
  c.on('request', (r) => {
    if (!r.url().startsWith(url) && !/^(data|blob):/.test(r.url()) && !/^https?:\/\/127\./.test(r.url())) foreign.push(r.url())
  })
  return c
}
const errors = []
async function signIn(c, user, path) {
  const p = await c.newPage()
  p.on('pageerror', (e) => errors.push(`${user}: ${e.stack ?? e.message}`))
  p.on('console', (m) => { if (/Content Security Policy|TypeError/.test(m.text())) errors.push(`${user}: ${m.text()}`) })
  await p.goto(url + path)
  await p.fill('input[autocomplete=username]', user)
  await p.fill('input[type=password]', password)
  // A page that is left before the answer would not be signed in.
  await Promise.all([p.waitForResponse((r) => r.request().method() === 'POST' && /\/session\b/.test(r.url())), p.keyboard.press('Enter')])
  return p
}
const traces = fileURLToPath(new URL('../../tmp/walks/', import.meta.url))
/** trace ends what is recorded of the open pages, and keeps it where it shows a
 *  failure: npx playwright-core show-trace FILE. */
async function trace(name) {
  if (!tracing) return
  for (const [i, c] of browser.contexts().entries()) {
    const path = name && join(traces, `${name.replace(/\W+/g, '-')}-${i}.zip`)
    const kept = c.tracing
      .stopChunk({ path })
      .then(() => c.tracing.startChunk())
      .then(
        () => path,
        () => undefined,
      ) // of a page that hangs there is none
    const saved = await Promise.race([kept, pause(5000)])
    if (saved) console.log(`     trace: ${saved}`)
  }
}
const only = new RegExp(process.env.TESTS ?? '')
const pause = (ms) => new Promise((r) => setTimeout(r, ms))
async function test(name, f) {
  if (!only.test(name)) return
  const began = Date.now()
  try {
    await f()
    results.push({ name, passed: true, ms: Date.now() - began })
    console.log(`ok   ${name} (${Date.now() - began} ms)`)
    await trace()
  } catch (e) {
    const cause = [e.message, ...(e.stack?.match(/[\w-]+\.mjs:\d+/g) ?? [])]
    results.push({ name, passed: false, ms: Date.now() - began, cause })
    console.log(`FAIL ${name}: ${e.message}`)
    for (const p of browser.contexts().flatMap((c) => c.pages())) {
      const says = await Promise.race([
        pause(3000).then(() => ['does not answer']),
        p
          .evaluate(() => [
            document.visibilityState,
            document.activeElement?.id,
            ...[...document.querySelectorAll('.error, .failed, [role=alert], [role=dialog]')].map((n) => n.innerText.slice(0, 200)),
          ])
          .catch((e) => [e.message]),
      ])
      const state = `${p.url()}: ${says.filter(Boolean).join(' | ')}`
      cause.push(state)
      console.log(`     ${state}`)
    }
    await trace(name)
  }
}

const desk = await context()
const kit = { url, password, logins, context, signIn, test, desk }
const wallBox = {
  freeze: (on) => box.child.kill(on ? 'SIGSTOP' : 'SIGCONT'),
  kill: async () => { box.child.kill('SIGKILL'); await ended(box) },
  start: async () => {
    box = await start(demo, port)
    await until('the server is back', async () => (await fetch(url + '/readyz').catch(() => null))?.ok)
  },
}
const walks = {
  desk: () => deskTests(kit),
  traces: () => traceTests(kit),
  duty: () => dutyTests(kit),
  registers: () => registerTests(kit),
  examples: () => exampleTests(kit),
  report: () => reportTests(kit),
  figures: () => figureTests(kit),
  door: () => doorTests(kit),
  field: () => fieldTests(kit),
  film: () => filmTests(kit),
  outbox: () => outboxTests(kit),
  erase: () => eraseTests(kit),
  admin: () => adminTests(kit),
  look: () => lookTests(kit),
  window: () => windowTests({ ...kit, window }),
  outside: () => outsideTests({ ...kit, window }),
  browsers: () => browserTests({ url, password, test }),
  wall: () => wallTests({ url, password, context, test, assert, until, box: wallBox }),
  night: () => nightTests({ url, context, signIn, test, box: wallBox }),
  setup: () => setupTests({ bin, root, port: port + 1, context, test, start, ended }),
  // The demo township goes on as one of the county's.
  county: async () => {
    box.child.kill('SIGTERM')
    await ended(box)
    await countyTests({ bin, data: join(root, 'demo'), port: port + 2, password, context, test, ended })
  },
  disputes: async () => {
    box.child.kill('SIGTERM')
    await ended(box)
    await disputeTests({ ...kit, bin, data: join(root, 'demo'), port: port + 2, ended })
  },
}
// Any other walk is a file of its name, whose default export takes the kit.
await (walks[walk] ?? (async () => (await import(`./${walk}.mjs`)).default({ ...kit, window })))()

await test(`no page of ${walk} asked another host, no script failed`, async () => {
  assert(foreign.length === 0, foreign.join(' '))
  assert(errors.length === 0, errors.join(' | '))
})

await browser.close()
box.child.kill('SIGTERM')
await ended(box)
await new Promise((sent) => process.send(results, sent))
process.exit(0)
