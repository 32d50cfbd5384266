// Counts what a job costs its user: clicks, keys and forms. A Chinese character or a chord is one key,
// and entering a field by mouse is one click. Forms are counted in the page: every dialog that opens,
// and every page form (marked `data-form`) that appears.
import { assert } from './kit.mjs'

function watchForms() {
  window.formWatcher?.disconnect()
  const open = () => [...document.querySelectorAll('dialog[open], [data-form]')].filter((e) => e.getClientRects().length)
  const seen = new WeakSet()
  window.formsSeen = 0
  const count = () => {
    for (const form of open().filter((e) => !seen.has(e) && !e.parentElement.closest('dialog'))) {
      seen.add(form)
      window.formsSeen++
    }
  }
  count()
  window.formWatcher = new MutationObserver(count)
  window.formWatcher.observe(document.body, { childList: true, subtree: true, attributes: true })
}

/** Starts counting on a page. The job must use the returned hands for all its input, and must not reload the page. */
export async function effort(page) {
  await page.evaluate(watchForms)
  const spent = { clicks: 0, keys: 0 }
  return {
    async click(target) {
      spent.clicks++
      await target.click()
    },
    async type(text) {
      spent.keys += [...text].length
      await page.keyboard.type(text)
    },
    async press(key) {
      spent.keys++
      await page.keyboard.press(key)
    },
    /** Prints the counts and fails if one is above its limit. */
    async atMost(job, limits) {
      const counts = { ...spent, forms: await page.evaluate(() => window.formsSeen) }
      assert(counts.forms !== undefined, `${job}: the page was reloaded, so its forms were not counted`)
      console.log(`     ${job}: ${counts.forms} forms, ${counts.clicks} clicks, ${counts.keys} keys`)
      for (const [what, limit] of Object.entries(limits)) assert(counts[what] <= limit, `${job}: ${counts[what]} ${what}, limit ${limit}`)
    },
  }
}
