// Runs axe on what a page shows.
import axe from 'axe-core'
import { assert } from './kit.mjs'

/** Fails if the page breaks WCAG 2.2 AA in the light theme, or lacks contrast in the dark one. */
export async function accessible(page, what) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  const found = []
  for (const theme of ['dark', 'light']) {
    await page.evaluate((name) => { document.documentElement.dataset.theme = name }, theme)
    await page.evaluate(() => document.getAnimations().filter((a) => 'transitionProperty' in a).forEach((a) => a.finish()))
    const runOnly = theme === 'dark' ? ['color-contrast'] : ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']
    const { violations } = await page.evaluate((only) => window.axe.run(document, { runOnly: only, resultTypes: ['violations'] }), runOnly)
    found.push(...violations.map((v) => `${theme}: ${v.id} ${v.nodes.slice(0, 3).map((n) => n.html.slice(0, 140)).join(' ¦ ')}`))
  }
  assert(!found.length, `${what}:\n${found.join('\n')}`)
}
