// Parts that the first picture of a page does without. They come while nobody
// waits, so that they open at once, and also while the box is away.
import { type Component } from 'vue'
import { lazy } from './pending'

type Load = () => Promise<Component>
const parts: Load[] = []
export function later(load: Load) {
  parts.push(load)
  return lazy(load)
}

/** loadAll loads these parts, pages of abilities and what else is named, one
 *  after the other. What fails is tried again when it is needed. */
export async function loadAll(phone: boolean, more: Load[] = []) {
  const pages = await import('./features').then((features) => features.pages, () => [])
  const views = pages.filter((p) => p.phone || !phone).map((p) => p.view)
  for (const load of [...parts, ...more, ...views]) await load().catch(() => undefined)
}
