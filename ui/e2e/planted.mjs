// Plants exceptions in a page, to prove that each fails its test and stops its walk.
import { faults } from './contexts.mjs'
import { assert, until } from './kit.mjs'
import { runSuite } from './suite.mjs'

/** Each of these plants an exception in a page, and ends once the browser has reported it. */
const inScripts = {
  'a timer': (page) => page.evaluate(() => new Promise((done) => {
    addEventListener('error', () => setTimeout(done), { once: true })
    setTimeout(() => { throw new RangeError('planted') })
  })),
  // Firefox reports a rejection in a later task, which can follow the page's next answer. So this waits for the report itself.
  'a promise': async (page) => {
    await page.evaluate(() => void Promise.reject(new RangeError('planted')))
    await until('the rejection is reported', () => faults.length)
  },
}
const inVue = {
  'a watcher of Vue': (page) => page.evaluate(() => {
    document.getElementById('app')._vnode.component.proxy.$watch(() => { throw new RangeError('planted') }, () => undefined)
  }),
}

/** Fails unless the page is watched and has the date of the walk. `vue` says whether it is a Vue application. */
export async function proveWatched(page, { vue = true } = {}) {
  const [before, told, after] = [Date.now(), await page.evaluate(() => new Date().getTime()), Date.now()]
  assert(told > before - 1000 && told < after + 1000, `${page.url()} has the date ${new Date(told).toISOString()}`)
  for (const [where, plant] of Object.entries({ ...inScripts, ...(vue && inVue) })) {
    const results = []
    await runSuite(async ({ test }) => {
      await test('before', () => undefined)
      await test('planted', () => plant(page))
      await test('after', () => undefined)
    }, (result) => results.push(result))
    const outcomes = results.map(({ name, outcome }) => `${name} ${outcome}`).join(', ')
    const noticed = results.at(-1).notes.some((note) => /^\S+ (threw|logged) /.test(note)) // A timeout fails the test too.
    assert(outcomes === 'before passed, planted failed' && noticed, `an exception in ${where} of ${page.url()}: ${JSON.stringify(results)}`)
  }
}
