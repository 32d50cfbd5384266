// Plants exceptions in a page, to prove that each fails its test and stops its walk.
import { assert } from './kit.mjs'
import { runSuite } from './suite.mjs'

/** Each of these runs in the page, and ends once the browser has reported the exception. */
const inScripts = {
  'a timer': () => new Promise((done) => {
    addEventListener('error', () => setTimeout(done), { once: true })
    setTimeout(() => { throw new RangeError('planted') })
  }),
  'a promise': () => new Promise((done) => {
    void Promise.reject(new RangeError('planted'))
    requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))
  }),
}
const inVue = {
  'a watcher of Vue': () => {
    document.getElementById('app')._vnode.component.proxy.$watch(() => { throw new RangeError('planted') }, () => undefined)
  },
}

/** Fails unless the page is watched and has the date of the walk. `vue` says whether it is a Vue application. */
export async function proveWatched(page, { vue = true } = {}) {
  const [before, told, after] = [Date.now(), await page.evaluate(() => new Date().getTime()), Date.now()]
  assert(told > before - 1000 && told < after + 1000, `${page.url()} has the date ${new Date(told).toISOString()}`)
  for (const [where, plant] of Object.entries({ ...inScripts, ...(vue && inVue) })) {
    const results = []
    await runSuite(async ({ test }) => {
      await test('before', () => undefined)
      await test('planted', () => page.evaluate(plant))
      await test('after', () => undefined)
    }, (result) => results.push(result))
    const outcomes = results.map(({ name, outcome }) => `${name} ${outcome}`).join(', ')
    assert(outcomes === 'before passed, planted failed', `an exception in ${where} of ${page.url()}: ${JSON.stringify(results)}`)
  }
}
