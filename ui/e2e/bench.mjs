// Measures the screens: a real box, the demo township,
// a browser without WebGL. PARTS=heap,wall takes some. Ends with 1 when
// something misses its target. DATA names the data directory of a box that `bin/bench seed` has made, in place of the demo.
import { serveBox, startDemo } from './box.mjs'
import { clicks } from './clicks.mjs'
import { flood } from './crowd.mjs'
import { desk, leader, list, wall } from './frames.mjs'
import { heap } from './heap.mjs'
import { person } from './kit.mjs'
import { phone } from './phone.mjs'
import { launch } from './screen.mjs'
import { still } from './still.mjs'

// The list comes last, because it imports 10,000 matters.
const parts = { heap, wall, still, desk, clicks, leader, flood, phone, list }
const wanted = process.env.PARTS?.split(',') ?? Object.keys(parts)
let missed = 0
const report = (what, target, measured, ok) => {
  if (!ok) missed++
  console.log(`| ${what} | ${target} | ${measured} | ${ok ? '✓' : '✕ missed'} |`)
}

const { url, window, stop } = await (process.env.DATA ? serveBox(process.env.DATA) : startDemo({ served: wanted.includes('flood') }))
try {
  const duty = await person(url, 'duty')
  const admin = await person(url, 'sysadmin')
  duty.village = (await duty('GET', '/organisations')).body.items.find((o) => o.level === 'village').code
  for (const a of (await duty('GET', '/alarms')).body.items)
    // pages stand still while one waits
    await duty('POST', `/records/${a.id}/steps/clear`, { seen: a.version, inputs: { reason: 'handled' } })
  console.log('| | target | measured | |\n|---|---|---|---|')
  for (const name of wanted) await parts[name]({ launch, url, window, duty, admin, report })
} finally {
  await stop()
}
process.exit(missed ? 1 : 0)
