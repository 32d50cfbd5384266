import { afterEach, describe, expect, it, vi } from 'vitest'
import { api, ApiError, sentence } from './api'
import { setLang, t } from './i18n'
import { useSession } from './stores/session'
import type { Session } from './types'

const store = useSession()

describe('requests', () => {
  afterEach(() => { vi.unstubAllGlobals(); store.signInNeeded = false })
  const answer = (status: number, body: unknown) =>
    new Response(JSON.stringify(body), { status, headers: { 'Content-Type': 'application/json' } })
  it('wait for a new sign-in with the same key, so that nothing is done twice', async () => {
    store.session = { csrf: 'old', user: { id: 'u', username: 'u', name: 'U' } } as Session
    const keys: (string | null)[] = []
    const tokens: (string | null)[] = []
    let n = 0
    vi.stubGlobal('fetch', vi.fn(async (r: Request) => {
      keys.push(r.headers.get('Idempotency-Key'))
      tokens.push(r.headers.get('X-CSRF-Token'))
      return n++ === 0 ? answer(401, { code: 'session_expired', detail: 'x', status: 401, request_id: '' }) : answer(201, { id: 'r' })
    }))
    const result = api.post('/records', { body: { kind: 'event', fields: {} } })
    await vi.waitFor(() => expect(store.signInNeeded).toBe(true), { timeout: 30_000 })
    store.signedIn({ ...(store.session as Session), csrf: 'new' })
    expect(await result).toEqual({ id: 'r' })
    expect(keys[0]).toBeTruthy()
    expect(keys[0]).toBe(keys[1])
    expect(tokens).toEqual(['old', 'new'])
  })
  it.each([
    ['a new matter', true, () => api.post('/records', { body: { kind: 'event', fields: {} } })],
    ['a search', false, () => api.post('/search', { body: { q: 'x' } })],
  ])('count %s that waits for the sign-in as unsaved work: %s', async (_, unsent, ask) => {
    const session = { csrf: 'old', user: { id: 'u', username: 'u', name: 'U' } } as Session
    store.signedIn(session)
    let n = 0
    vi.stubGlobal('fetch', async () => n++ === 0 ? answer(401, { code: 'session_expired', detail: 'x', status: 401 }) : answer(200, {}))
    const result = ask()
    await vi.waitFor(() => expect(store.signInNeeded).toBe(true), { timeout: 30_000 })
    expect(store.unsent).toBe(unsent)
    store.signedIn(session)
    await result
  })
  it('are repeated with the same key while the box catches up, and then say that it is busy', async () => {
    const keys: (string | null)[] = []
    let refusals = 2
    vi.stubGlobal('fetch', async (r: Request) => {
      keys.push(r.headers.get('Idempotency-Key'))
      return refusals-- > 0 ? answer(503, { code: 'catching_up', detail: 'busy', status: 503, retry_after: 0 }) : answer(201, { id: 'r' })
    })
    expect(await api.post('/records', { body: { kind: 'event', fields: {} } })).toEqual({ id: 'r' })
    expect(keys).toEqual([keys[0], keys[0], keys[0]])
    refusals = 10
    await expect(api.get('/imports')).rejects.toThrow('busy')
    expect(keys).toHaveLength(7)
  })
  it.each([
    ['signed in', 'session_expired', 'new'],
    ['unlocked', 'session_locked', 'old'],
  ])('do not ask again for a refusal that was on its way when somebody %s', async (_, code, csrf) => {
    store.session = { csrf: 'old', user: { id: 'u', username: 'u', name: 'U' } } as Session
    let late = () => {}
    let n = 0
    vi.stubGlobal('fetch', vi.fn(async () => {
      if (n++ > 0) return answer(200, { items: [] })
      await new Promise<void>((r) => { late = r })
      return answer(401, { code, detail: 'x', status: 401, request_id: '' })
    }))
    const result = api.get('/imports')
    await vi.waitFor(() => expect(n).toBe(1), { timeout: 30_000 })
    store.signedIn({ ...(store.session as Session), csrf })
    late()
    expect(await result).toEqual({ items: [] })
    expect(store.signInNeeded).toBe(false)
  })
  it('say problems in sentences, with the request number for failures', () => {
    void setLang('zh')
    const e = new ApiError({
      type: '', title: '', code: 'internal', detail: '系统出错了', status: 500, request_id: 'R1',
      errors: [{ field: 'a', code: 'x', message: '请填写名称' }],
    })
    expect(sentence(e)).toBe(`系统出错了。请填写名称 (${t('error.trace')} R1)`)
    expect(sentence(new ApiError({ ...e.problem, status: 422 }))).toBe('请填写名称')
  })
})
