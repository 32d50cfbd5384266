import { afterEach, expect, test, vi } from 'vitest'
import { api } from './api'
import { followDemoLink } from './demolink'

afterEach(() => { vi.restoreAllMocks() })

test.each([[true, 1], [false, 0]])('a box whose demo flag is %s gets %i sign-ins from a link', async (demo, signIns) => {
  vi.spyOn(api, 'get').mockResolvedValue({ demo })
  const post = vi.spyOn(api, 'post').mockResolvedValue({ user: { id: 'u' } })
  history.replaceState(null, '', '/app/decisions#demo=duty:word')
  await followDemoLink()
  expect(post.mock.calls).toEqual(Array(signIns).fill(['/session', { body: { username: 'duty', password: 'word' }, anonymous: true }]))
  expect(location.pathname + location.hash).toBe('/app/decisions')
})
