// A real box with the demo township, for measurements.
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { until } from './kit.mjs'

/** startDemo gives the address of a fresh box and what ends it. */
export async function startDemo() {
  const bin = process.env.FENGQIAO ?? fileURLToPath(new URL('../../bin/fengqiao', import.meta.url))
  const listen = process.env.LISTEN ?? `127.0.0.1:${20_000 + (process.pid % 12_000)}`
  const root = mkdtempSync(join(tmpdir(), 'fengqiao-bench-'))
  const ready = join(root, 'ready.json')
  const box = spawn(bin, ['demo', '--data', join(root, 'demo'), '--once-ready-file', ready, '--listen', listen], { stdio: 'ignore' })
  const stop = async () => {
    box.kill('SIGTERM')
    await new Promise((r) => (box.exitCode !== null || box.signalCode ? r() : box.once('exit', r)))
    rmSync(root, { recursive: true, force: true })
  }
  try {
    await until('the demo is ready', () => existsSync(ready), 90_000)
  } catch (e) {
    await stop()
    throw e
  }
  return { ...JSON.parse(readFileSync(ready, 'utf8')), stop }
}
