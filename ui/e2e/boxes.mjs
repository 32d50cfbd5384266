// Starts the boxes of the walks, from the program that was built with the test clock.
import { spawn } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { checkClock } from './clock.mjs'
import { assert, patience, until } from './kit.mjs'

export const bin = fileURLToPath(new URL('../../bin/fengqiao-testclock', import.meta.url))

const running = new Set()
process.once('exit', () => running.forEach((box) => box.signal('SIGKILL'))) // A walk that crashes must free its ports for the next.
export const stopBoxes = () => Promise.all([...running].map((box) => box.stop()))

/** Runs a command of the program that listens on a port. */
export function startBox(args, port, { program = bin, host = '127.0.0.1' } = {}) {
  assert(existsSync(program), `${program} is missing; the walks need "make bin/fengqiao-testclock"`)
  const env = { ...process.env, LC_ALL: 'C', FENGQIAO_SCAN_PRIORITY: 'normal' } // Other walks would starve the reader of scans.
  const child = spawn(program, [...args, '--listen', `${host}:${port}`], { stdio: ['ignore', 'pipe', 'inherit'], env })
  const ended = new Promise((done) => child.once('exit', done)).finally(() => running.delete(box))
  let output = ''
  child.stdout.on('data', (text) => (output += text))
  const box = {
    output: () => output,
    signal: (name) => child.kill(name),
    /** Returns the exit code. */
    stop(signal = 'SIGTERM') {
      child.kill(signal)
      return ended
    },
    started: (isReady) => until(`${args[0]} is ready`, () => {
      assert(running.has(box), `${args[0]} ended by itself with ${child.exitCode ?? child.signalCode}`)
      return isReady()
    }, 5 * patience),
  }
  running.add(box)
  return box
}

const answers = (url) => fetch(url).then((response) => response.ok, () => false)

/** Starts the demo township, and seeds it if its directory is new. Only the walks report matters in it. */
export async function startTownship(data, port, program) {
  const ready = `${data}.json`
  rmSync(ready, { force: true })
  const box = startBox(['demo', '--data', data, '--once-ready-file', ready, '--every', '0'], port, { program })
  await box.started(() => existsSync(ready))
  const { url, logins, window } = JSON.parse(readFileSync(ready, 'utf8'))
  await checkClock(url)
  await box.started(() => answers(`${url}/readyz`))
  return { ...box, url, logins, window }
}

/** Starts the demo county around a seeded township. Returns the addresses of its boxes, and of the page that cuts their lines. */
export async function startCounty(data, port) {
  const [county, fengqiao, diankou, zhaojia, lines] = [0, 1, 2, 3, 9].map((n) => `http://127.0.0.1:${port + n}`)
  const box = startBox(['demo-county', '--data', data, '--page', new URL(lines).host, '--every', '0'], port, { host: 'localhost' })
  await box.started(() => answers(`${lines}/state`))
  await checkClock(county)
  return { county, fengqiao, diankou, zhaojia, lines }
}
