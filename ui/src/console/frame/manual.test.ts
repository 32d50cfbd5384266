// Every page of the console links to the manual, and each link has its target there.
import { expect, it } from 'vitest'
import type { Page } from '../../shared/features'
import { routes } from '../routes'

const english = import.meta.glob<string>('../../../manual/en/*.md', { eager: true, query: '?raw', import: 'default' })
const components = import.meta.glob<string>('../../**/*.vue', { eager: true, query: '?raw', import: 'default' })
const anchorOf = (heading: string) => heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').replace(/ /g, '-')

function exists(link: string): boolean {
  const [page, anchor] = link.split('#')
  const text = english[`../../../manual/en/${page}.md`]
  return !!text && (!anchor || [...text.matchAll(/^#+ (.+)$/gm)].some((heading) => anchorOf(heading[1]) === anchor))
}

it('links every page to a place that the manual has', () => {
  const links = routes.filter((route) => !route.redirect).map((route) => [route.path, (route.meta?.page as Page)?.manual ?? ''])
  expect(links.length).toBeGreaterThan(30)
  expect(links.filter(([, link]) => !exists(link))).toEqual([])
})

it('has the places that components link to themselves', () => {
  const links = Object.values(components).flatMap((source) => [...source.matchAll(/\sabout="([^"]+)"/g)].map((found) => found[1]))
  expect(links.filter((link) => !exists(link))).toEqual([])
  expect(exists('duty#no-such-heading')).toBe(false)
})
