import { mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import type { Session } from '../../shared/types'
import SearchResults from './SearchResults.vue'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('drops a hit that was restricted while the results are open, and keeps the order of the others', async () => {
  vi.useFakeTimers()
  Element.prototype.scrollIntoView = vi.fn()
  useSession().session = { csrf: 'c', user: { id: 'u' }, grants: [{ role: 'duty_officer' }], box: {} } as Session
  let titles = ['路灯甲', '路灯乙', '路灯丙']
  vi.stubGlobal('fetch', async (request: Request | string) => {
    const searches = (typeof request === 'string' ? request : request.url).endsWith('/search')
    return Response.json({ items: searches ? titles.map((title) => ({ row: { id: title, title } })) : [] })
  })
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: {} }] })
  const props = { typed: '路灯', menu: [], views: [], moved: 0, entered: false }
  const results = mount(SearchResults, { props, global: { plugins: [router] } })
  const shown = () => results.text().match(/路灯[甲乙丙丁]/g)
  await vi.advanceTimersByTimeAsync(1000)
  expect(shown()).toEqual(titles)
  titles = ['路灯丁', '路灯丙', '路灯甲']
  useWorkbench().tick++
  await vi.advanceTimersByTimeAsync(1000)
  expect(shown()).toEqual(['路灯甲', '路灯丙'])
  results.unmount()
})
