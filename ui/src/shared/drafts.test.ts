import 'fake-indexeddb/auto'
import { openDB } from 'idb'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { isTagged } from './cipher'
import { DraftKeeper, drafts, handIn } from './drafts'
import { useSession } from './stores/session'
import type { Session } from './types'

const store = useSession()
const person = (id: string) =>
  ({
    user: { id, username: id, name: id },
    seal: Array.from({ length: 32 }, (_, i) => (i + id.length).toString(16).padStart(2, '0')).join(''),
  }) as Session

describe('drafts', () => {
  beforeEach(() => { localStorage.clear(); store.session = person('u') })
  afterEach(() => { vi.unstubAllGlobals(); vi.useRealTimers() })
  it('are on this PC before the box answers, for their person alone', async () => {
    vi.stubGlobal('fetch', vi.fn(() => Promise.reject(new TypeError('network'))))
    const keeper = new DraftKeeper('d1', 'intake')
    keeper.save({ title: '断电' })
    await vi.waitUntil(() => keeper.kept.value, 30_000) // The usual second is short on a busy machine.
    const titles = async (form: string) => (await drafts(form)).map((d) => d.data.title)
    expect([await titles('intake'), await titles('other')]).toEqual([['断电'], []])
    store.session = { ...person('u'), seal: person('other').seal }
    expect(await titles('intake')).toEqual([])
  })
  it('are written within a second while somebody types without a pause', async () => {
    vi.stubGlobal('fetch', vi.fn(() => Promise.reject(new TypeError('network'))))
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const keeper = new DraftKeeper('d4', 'typing')
    for (let keys = 1; keys <= 60; keys++) {
      keeper.save({ keys })
      await vi.advanceTimersByTimeAsync(50)
      const [stored] = await drafts('typing')
      expect(Number(stored?.data.keys ?? 0)).toBeGreaterThan(keys - 20)
    }
  })
  it('that an earlier release kept in clear are taken over, and stand nowhere in clear', async () => {
    vi.stubGlobal('fetch', vi.fn(() => Promise.reject(new TypeError('network'))))
    vi.resetModules()
    const old = await openDB('fengqiao', 1, {
      upgrade: (db) => {
        db.createObjectStore('drafts', { keyPath: ['user', 'id'] }).createIndex('user', 'user')
      },
    })
    for (const user of ['u', 'v']) await old.put('drafts', { user, id: 'old', form: 'old', saved_at: 1, data: { title: '旧稿' } })
    const fresh = await import('./drafts')
    const session = (await import('./stores/session')).useSession()
    session.session = person('u')
    expect((await fresh.drafts('old')).map((d) => d.data.title)).toEqual(['旧稿'])
    expect(await old.getAll('drafts')).toEqual([])
  })
  it('that release de1ca4a5 sealed open beside tagged ones', async () => {
    vi.stubGlobal('fetch', vi.fn(() => Promise.reject(new TypeError('network'))))
    store.session = person('w')
    const keeper = new DraftKeeper('new', 'kept')
    keeper.save({ title: '新稿' })
    await vi.waitUntil(() => keeper.kept.value)
    const db = await openDB('drafts', 1)
    const sample = 'rY/qioQ/Sy2jqm3527ibFTnxiH0fb+MjBn6OSTc+D0FUlbUU8zMmcvz5xkMZjAO65HgOn1QnWNgWGFI800W9K6iOl5/sq4ual21Iah+5'
    await db.put('drafts', { user: 'w', id: 'kept', draft: Uint8Array.from(atob(sample), (c) => c.charCodeAt(0)) })
    expect((await drafts('kept')).map((d) => d.data.title)).toEqual(['新稿', '旧稿'])
    expect(isTagged((await db.get('drafts', ['w', 'new'])).draft)).toBe(true)
  })
  it('go to the box when their person signs out, and stay here where it does not take them', async () => {
    const box: string[] = []
    let takes = false
    vi.stubGlobal('fetch', async (r: Request) => {
      if (r.method === 'GET') return new Response('{"items":[]}')
      if (!takes) return new Response('{"detail":"full","status":507}', { status: 507 })
      box.push(new URL(r.url).pathname)
      return new Response(null, { status: 204 })
    })
    const keeper = new DraftKeeper('d3', 'out')
    keeper.save({ title: '未发出' })
    await vi.waitUntil(() => keeper.kept.value)
    await expect(handIn()).rejects.toThrow('full')
    expect(await drafts('out')).toHaveLength(1)
    takes = true
    await handIn()
    expect([box.filter((p) => p.endsWith('/d3')).length, await drafts('out')]).toEqual([1, []])
  })
  it('that are still on their way to the box do not come behind their end', async () => {
    const arrived: string[] = []
    let arrive: (() => void) | undefined
    vi.stubGlobal('fetch', async (r: Request) => {
      if (r.method === 'GET') throw new TypeError('network')
      if (r.method === 'PUT') await new Promise<void>((done) => { arrive = done })
      arrived.push(r.method)
      return new Response(null, { status: 204 })
    })
    const keeper = new DraftKeeper('d2', 'intake')
    keeper.save({ title: '已发出' })
    const sent = keeper.flush()
    await vi.waitUntil(() => arrive)
    const gone = keeper.forget()
    await vi.waitUntil(async () => !(await drafts('intake')).some((d) => d.id === 'd2')) // here it has ended
    arrive!()
    await Promise.all([sent, gone])
    expect(arrived).toEqual(['PUT', 'DELETE'])
  })
})
