// Runs the browser tests. The demo is seeded once; workers take walks from a queue,
// and each walk gets its own copy of the demo, its own box and its own browser.
//
//   WALKS=desk,duty        only these walks
//   TESTS='a call|by key'  only tests whose name matches
//   TRACE=1                record Playwright traces, and keep those of failures in tmp/walks
//   LOOK=dir               keep screenshots and prints of the journeys there
//   WORKERS=1              how many walks run at once
//   SEED_WITH=path         seed the demo with another binary, such as a release, whose rules level it then keeps
import { fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { patience, until } from './kit.mjs'

// The longest come first, so that the workers finish at about the same time.
const allWalks = [
  'wall', 'look', 'desk', 'disputes', 'county', 'field', 'night', 'browsers', 'duty', 'outbox',
  'registers', 'admin', 'window', 'outside', 'door', 'traces', 'setup', 'examples', 'erase', 'exports', 'figures', 'report', 'film',
  'signin', 'inbox', 'menu', 'audit', 'list', 'conversation', 'dispatch', 'staff', 'tickets', 'manual',
  'citizens', 'weather', 'conversion', 'settle', 'knowledge', 'papers', 'personal',
]
// These work in real time and fail on a busy processor, so they run one by one after the others.
const soloWalks = ['film']
const chosen = process.env.WALKS?.split(',') ?? allWalks
const queue = chosen.filter((walk) => !soloWalks.includes(walk))
const unknown = chosen.filter((walk) => !allWalks.includes(walk))
if (unknown.length) throw new Error(`there is no walk ${unknown.join(', ')}; there are ${allWalks.join(', ')}`)

const workers = Number(process.env.WORKERS ?? Math.min(availableParallelism(), 4)) // A walk keeps one core busy.
// The system hands out ports from 32,768 on, so the boxes stay below that.
const firstPort = Number(process.env.PORT ?? 20_000 + (process.pid % 12_000))
const root = mkdtempSync(join(tmpdir(), 'fengqiao-e2e-'))
process.once('exit', () => rmSync(root, { recursive: true, force: true }))

/** Seeds a demo township, stops its box and returns its directory. */
async function seedDemo() {
  const bin = process.env.SEED_WITH ?? fileURLToPath(new URL('../../bin/fengqiao', import.meta.url))
  const [data, ready] = [join(root, 'seeded'), join(root, 'ready.json')]
  // On port 0 the demo opens no portal, so each copy pairs with a portal of its own.
  const args = ['demo', '--data', data, '--once-ready-file', ready, '--every', '0', '--listen', '127.0.0.1:0']
  const box = spawn(bin, args, { stdio: ['ignore', 'ignore', 'inherit'] })
  const ended = once(box, 'exit')
  try {
    await until('the demo is seeded', () => existsSync(ready) || box.exitCode !== null, 5 * patience)
  } finally {
    box.kill('SIGTERM')
  }
  const [code] = await ended
  if (code !== 0) throw new Error(`seeding the demo ended with ${code}`)
  return data
}

/** Runs one walk and returns the results of its tests. A walk that crashes counts as one failure. */
async function runWalk(walk, seeded, port) {
  const began = Date.now()
  const dir = mkdtempSync(join(root, `${walk}-`))
  cpSync(seeded, join(dir, 'demo'), { recursive: true, filter: (file) => !statSync(file).isSocket() })
  let results = [{ name: `the walk ${walk} runs to its end`, passed: false, ms: 0 }]
  const child = fork(fileURLToPath(new URL('walk.mjs', import.meta.url)), [walk, dir, String(port)])
  child.on('message', (message) => (results = message))
  await once(child, 'close')
  rmSync(dir, { recursive: true, force: true })
  console.log(`walk ${walk} took ${Math.round((Date.now() - began) / 1000)} s`)
  return results
}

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
const failures = results.filter((result) => !result.passed)
for (const { name, cause = [] } of failures) console.log([`FAILED: ${name}`, ...cause].join('\n     '))
if (failures.length && !process.env.TRACE) console.log('TRACE=1 records what the browser saw.')
console.log(`e2e: ${results.length - failures.length} passed, ${failures.length} failed`)
process.exitCode = failures.length || !results.length ? 1 : 0
