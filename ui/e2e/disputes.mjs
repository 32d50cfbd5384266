// Starts the demo county once, for the journeys of a mediator (pool.mjs) and of a petition (petition.mjs).
import { spawn } from 'node:child_process'
import { assert, until } from './kit.mjs'
import { petitionTests } from './petition.mjs'
import { poolTests } from './pool.mjs'

export async function disputeTests({ bin, data, port, ended, ...kit }) {
  const [county, fengqiao, diankou, , , lines] = Array.from({ length: 6 }, (_, i) => `http://127.0.0.1:${port + i}`)
  const args = ['demo-county', '--data', data, '--listen', `localhost:${port}`, '--page', new URL(lines).host, '--every', '0']
  const child = spawn(bin, args, { stdio: ['ignore', 'ignore', 'inherit'] })
  process.once('exit', () => child.kill('SIGKILL'))
  try {
    await until('the demo county', () => {
      assert(child.exitCode === null, 'the demo county ended by itself')
      return fetch(lines).then(() => true, () => false)
    }, 300_000)
    await poolTests({ ...kit, county, fengqiao, diankou })
    await petitionTests({ ...kit, county, township: fengqiao, lines })
  } finally {
    child.kill('SIGTERM')
    await ended({ child })
  }
}
