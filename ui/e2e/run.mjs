// Runs the browser tests. The demo is seeded once; workers take walks from a queue,
// and each walk gets its own copy of the demo, its own box and its own browser.
//
//   WALKS=desk,duty        only these walks
//   TESTS='a call|by key'  only tests whose name matches
//   AT=instant             start every walk then (2026-12-31T23:45:00+08:00), instead of on an ordinary Wednesday morning
//   TRACE=1                record Playwright traces, and keep those of failures in tmp/walks
//   LOOK=dir               keep screenshots and prints of the journeys there
//   WORKERS=1              how many walks run at once
//   SEED_WITH=path         seed the demo with another binary, such as a release, whose rules level it then keeps;
//                          it needs the test clock too
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { startTownship } from './boxes.mjs'
import { instant, startClock } from './clock.mjs'
import { assert } from './kit.mjs'

// The longest come first, so that the workers finish at about the same time.
const allWalks = [
  'wall', 'look', 'desk', 'disputes', 'county', 'field', 'night', 'browsers', 'duty', 'outbox',
  'registers', 'admin', 'window', 'outside', 'door', 'traces', 'setup', 'examples', 'erase', 'exports', 'figures', 'report', 'film',
  'brief', 'flood', 'newcounty', 'firsthour',
  'signin', 'inbox', 'menu', 'audit', 'list', 'conversation', 'dispatch', 'staff', 'tickets', 'manual',
  'tasklink', 'citizens', 'weather', 'conversion', 'settle', 'workers', 'knowledge', 'papers', 'personal', 'dossiers', 'watched',
]
// These work in real time and fail on a busy processor. They run only by name or in `make test-full`, one by one after the others.
const soloWalks = ['film']
const chosen = process.env.WALKS?.split(',') ?? allWalks.filter((walk) => process.env.FENGQIAO_SIZE === 'full' || !soloWalks.includes(walk))
const queue = chosen.filter((walk) => !soloWalks.includes(walk))
const unknown = chosen.filter((walk) => !allWalks.includes(walk))
if (unknown.length) throw new Error(`there is no walk ${unknown.join(', ')}; there are ${allWalks.join(', ')}`)
const here = fileURLToPath(new URL('.', import.meta.url))
for (const file of readdirSync(here).filter((name) => name.endsWith('.mjs') && !allWalks.includes(name.slice(0, -4)))) {
  assert(!/^export default/m.test(readFileSync(join(here, file), 'utf8')), `${file} is a walk that run.mjs does not list`)
}

// A walk often waits for its box or for a timer, so one more runs than there are cores.
const workers = Number(process.env.WORKERS ?? Math.min(availableParallelism() + 1, 6))
// The system hands out ports from 32,768 on, so the boxes stay below that.
const firstPort = Number(process.env.PORT ?? 20_000 + (process.pid % 12_000))
const root = mkdtempSync(join(tmpdir(), 'fengqiao-e2e-'))
process.once('exit', () => rmSync(root, { recursive: true, force: true }))

/** The demo's past ends this long before the walks start, so that nothing which the seeding box writes lies in their future. */
const seedingTime = 5 * 60_000

/** Seeds a demo township, stops its box and returns its directory. */
async function seedDemo() {
  const data = join(root, 'seeded')
  startClock(instant - seedingTime)
  // On port 0 the demo opens no portal, so each copy pairs with a portal of its own.
  const code = await (await startTownship(data, 0, process.env.SEED_WITH)).stop()
  assert(code === 0, `seeding the demo ended with ${code}`)
  assert(Date.now() < instant, 'seeding the demo lasted beyond the instant at which the walks start')
  return data
}

function print({ walk, name, outcome, ms, notes }) {
  const mark = { passed: 'ok  ', failed: 'FAIL', skipped: 'skip' }[outcome]
  console.log([`${mark} ${walk}: ${name}${ms ? ` (${Math.round(ms)} ms)` : ''}`, ...notes].join('\n     '))
}

/** Runs one walk and returns the results of its tests. A walk that crashes counts as one failure. */
async function runWalk(walk, seeded, port) {
  const began = Date.now()
  const dir = mkdtempSync(join(root, `${walk}-`))
  cpSync(seeded, join(dir, 'demo'), { recursive: true, filter: (file) => !statSync(file).isSocket() })
  const results = []
  function note(result) {
    results.push({ walk, ...result })
    print(results.at(-1))
  }
  const [code, signal] = await once(fork(join(here, 'walk.mjs'), [walk, dir, String(port)]).on('message', note), 'close')
  if (code !== 0 || !results.length) {
    const notes = [`It ended with ${code ?? signal} after ${results.length} tests.`]
    note({ name: 'the walk runs to its end', outcome: 'failed', ms: 0, notes })
  }
  rmSync(dir, { recursive: true, force: true })
  console.log(`walk ${walk} took ${Math.round((Date.now() - began) / 1000)} s`)
  return results
}

console.log(`Every walk starts at ${new Date(instant).toISOString()}.`)
const seeded = await seedDemo()
const results = []
await Promise.all(
  Array.from({ length: workers }, async (_, worker) => {
    while (queue.length) results.push(...(await runWalk(queue.shift(), seeded, firstPort + 100 * worker)))
  }),
)
for (const walk of chosen.filter((w) => soloWalks.includes(w))) results.push(...(await runWalk(walk, seeded, firstPort)))

console.log('The slowest browser tests:')
const slowest = results.toSorted((a, b) => b.ms - a.ms).slice(0, 20)
for (const { name, ms } of slowest) console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`)
const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map((outcome) => results.filter((r) => r.outcome === outcome))
for (const result of [...skipped, ...failed]) print(result)
for (const { walk } of failed) console.log(`The walk ${walk} stopped at its first failure. Its later tests did not run.`)
if (failed.length && !process.env.TRACE) console.log('TRACE=1 records what the browser saw.')
console.log(`e2e: ${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`)
process.exitCode = failed.length || !passed.length ? 1 : 0
