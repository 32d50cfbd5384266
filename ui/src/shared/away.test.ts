// Bad days: the box is away, hangs, answers late or wrongly, and people work on.
import 'fake-indexeddb/auto'
import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { defineComponent, h, ref } from 'vue'
import BellBar from '../console/frame/BellBar.vue'
import { api, ApiError, sentence } from './api'
import { useApp } from './app'
import { drafts, useKept } from './drafts'
import { creatable, usualKind } from './intake/kinds'
import { useIntake } from './intake/useIntake'
import { connected, follow, heard, lost, now, setServerTime } from './live'
import { ahead } from './offline/ahead'
import { pinia } from './pinia'
import { stale, useFurther, useResource } from './resource'
import { useSignIn } from './signin'
import { useStep } from './step'
import { silent } from './sound'
import { useBell } from './stores/bell'
import { useReference } from './stores/reference'
import { useSession } from './stores/session'
import type { Action, Alarm, Field, Kind, RecordView, Registered, Session } from './types'

const answer = (status: number, body: unknown) =>
  new Response(JSON.stringify(body), { status, headers: { 'Content-Type': 'application/json' } })
const refused = (code: string, status: number) => answer(status, { code, detail: code, status, request_id: 'R1' })
const text = (key: string) => ({ key, type: 'text' as const, title: { zh: key, en: key } })
const kind = (id: string): Kind => ({
  id,
  version: 1,
  family: 'event',
  title: { zh: id, en: id },
  states: [],
  fields: [text('title'), text('content')],
  steps: [
    { id: 'report', title: { zh: '上报', en: 'Report' }, effect: 'create', roles: ['duty_officer'] },
    { id: 'finish', title: { zh: '办结', en: 'Finish' }, effect: 'move', roles: [] },
  ],
})

/** within runs a composable as a component does. */
function within<T>(use: () => T) {
  let out!: T
  const w = mount(defineComponent({ setup() { out = use(); return () => h('i') } }))
  return { out, w }
}

beforeEach(() => {
  useSession().session = {
    csrf: 'c',
    seal: '00'.repeat(32),
    user: { id: 'u', username: 'u', name: 'U' },
    grants: [{ role: 'duty_officer' }],
    box: {},
  } as unknown as Session
  useReference().catalogue = { version: '1', kinds: [kind('event'), kind('notice')], tables: {}, roles: [], plans: [] }
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  stale.clear()
})

describe('a box that does not answer', () => {
  it('is given up after a while, in words, and asked once more under the same key', async () => {
    vi.useFakeTimers()
    const keys: (string | null)[] = []
    let hangs = true
    vi.stubGlobal('fetch', (r: Request, o: RequestInit) => {
      keys.push(r.headers.get('Idempotency-Key'))
      return hangs
        ? new Promise((_, no) => o.signal!.addEventListener('abort', () => no(new DOMException('', 'AbortError'))))
        : Promise.resolve(answer(200, {}))
    })
    const finish = () => api.post('/records/{id}/steps/{step}', { path: { id: 'a', step: 'finish' }, body: { note: '已补装' } })
    const first = finish().catch((e: unknown) => e)
    await vi.advanceTimersByTimeAsync(60_000)
    expect(((await first) as ApiError).problem.code).toBe('silent')
    expect(sentence(await first)).toContain('不会办两次')
    hangs = false
    await finish()
    await finish()
    expect(keys[1]).toBe(keys[0])
    expect(keys[2]).not.toBe(keys[0]) // which was answered
  })
  it('is still there while a large file is on its way', async () => {
    vi.useFakeTimers()
    const minutes = 40
    vi.stubGlobal('fetch', (_: Request, o: RequestInit) => new Promise((done, no) => {
      o.signal!.addEventListener('abort', no)
      setTimeout(() => done(answer(200, {})), minutes * 60_000)
    }))
    const sent = api.put('/basemap', { file: { data: 'map', type: 'application/octet-stream' } })
    const end = expect(sent).resolves.toEqual({})
    await vi.advanceTimersByTimeAsync(minutes * 60_000)
    await end
  })
  it('says what came instead of an answer, with the number of the request', async () => {
    vi.stubGlobal('fetch', () => Promise.resolve(new Response('<h1>502</h1>', { status: 502, headers: { 'X-Request-ID': 'R7' } })))
    expect(sentence(await api.get('/workbench').catch((e: unknown) => e))).toMatch(/无法识别.*R7/)
  })
})

describe('a stream', () => {
  const sources: Stream[] = []
  class Stream {
    on: Record<string, (m: unknown) => void> = {}
    onerror = () => {}
    closed = false
    constructor() { sources.push(this) }
    addEventListener(name: string, f: (m: unknown) => void) { this.on[name] = f }
    close() { this.closed = true }
    say(name: string, data: object) { this.on[name]({ data: JSON.stringify(data) }) }
  }
  it('that falls silent for an hour is asked again and again, and says since when', async () => {
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 1, 4, 10) }) // this PC is ten minutes fast
    vi.stubGlobal('EventSource', Stream)
    const noon = Date.UTC(2026, 0, 1, 4)
    const missed = vi.fn()
    const stop = follow('/x', () => undefined, missed)
    sources[0].say('hello', { server_time: noon })
    expect([connected.value, now()]).toEqual([true, noon])
    await vi.advanceTimersByTimeAsync(3_600_000)
    expect([connected.value, lost.value]).toEqual([false, true])
    expect(heard.value).toBe(noon)
    expect(now()).toBe(noon + 3_600_000)
    expect(sources.length).toBeGreaterThan(40) // about once a minute: half of it waiting, half listening
    expect(sources.length).toBeLessThan(150)
    expect(sources.filter((s) => !s.closed).length).toBeLessThanOrEqual(1)
    while (sources.at(-1)!.closed) await vi.advanceTimersByTimeAsync(1000)
    sources.at(-1)!.say('hello', { server_time: noon + 3_700_000 })
    expect([connected.value, missed.mock.calls.length]).toEqual([true, 1])
    stop()
  })
  it('that the box refuses after a restore has the desk sign in again', async () => {
    vi.stubGlobal('EventSource', Stream)
    const session = useSession()
    session.session = { ...session.session, box: { server_time: 1 } } as Session
    const load = vi.spyOn(useReference(), 'load').mockResolvedValue()
    const { out, w: page } = within(() => useApp(() => undefined))
    await vi.waitUntil(() => out.ready.value)
    expect(session.signInNeeded).toBe(false)
    vi.stubGlobal('fetch', async () => refused('session_expired', 401))
    sources.at(-1)!.say('error', {})
    await vi.waitUntil(() => session.signInNeeded)
    page.unmount()
    load.mockRestore()
    session.signInNeeded = false
  })
  it.each([[503, 'new'], [404, 'old']])('that outlives a refresh with status %i leaves the page %s', async (status, shown) => {
    vi.useFakeTimers()
    vi.stubGlobal('EventSource', Stream)
    useSession().session = { ...useSession().session, box: { server_time: 1 } } as Session
    const load = vi.spyOn(useReference(), 'load').mockResolvedValue()
    const answers = (next: () => Response) => vi.stubGlobal('fetch', async () => next())
    answers(() => answer(200, 'old'))
    const round = ref(0)
    const { out, w: page } = within(() => {
      useApp(() => round.value++)
      return useResource(() => api.get('/workbench'), [round])
    })
    await vi.advanceTimersByTimeAsync(100)
    sources.at(-1)!.say('hello', { server_time: 1 })
    await vi.advanceTimersByTimeAsync(1000)
    answers(() => refused('no', status))
    sources.at(-1)!.say('change', { kind: 'event' })
    await vi.advanceTimersByTimeAsync(9000)
    expect([out.data.value, stale.size]).toEqual(['old', 1])
    answers(() => answer(200, 'new'))
    await vi.advanceTimersByTimeAsync(11_000)
    expect(out.data.value).toBe(shown)
    page.unmount()
    load.mockRestore()
  })
  it('is not called lost while a page opens', async () => {
    vi.useFakeTimers()
    vi.stubGlobal('EventSource', Stream)
    connected.value = lost.value = false
    const stop = follow('/x', () => undefined, () => undefined)
    await vi.advanceTimersByTimeAsync(4_000)
    expect(lost.value).toBe(false)
    await vi.advanceTimersByTimeAsync(2_000)
    expect(lost.value).toBe(true)
    sources.at(-1)!.say('hello', { server_time: 1 })
    expect(lost.value).toBe(false)
    stop()
  })
})

describe('a new matter', () => {
  const take = () => {
    const saved = vi.fn()
    return { saved, ...within(() => useIntake(ref('event'), () => undefined, saved)) }
  }
  /** box keeps the first matter under a key, as the real one does. */
  function box() {
    const made = new Map<string, { body: string; row: Partial<Registered> }>()
    const state = { made, deaf: false }
    vi.stubGlobal('fetch', async (r: Request) => {
      if (!r.url.endsWith('/records')) return answer(200, { items: [], people: [], duplicates: [], cases: [], conflicts: [] })
      const [key, body] = [r.headers.get('Idempotency-Key')!, await r.text()]
      const known = made.get(key)
      if (known && known.body !== body) return refused('idempotency_mismatch', 422)
      if (!known) made.set(key, { body, row: { id: `r${made.size}`, title: JSON.parse(body).fields.title } })
      if (state.deaf) throw new TypeError('the line broke') // after the matter stood
      return answer(201, made.get(key)!.row)
    })
    return state
  }
  it('whose save was cut off is made once, also when it is sent again', async () => {
    const b = box()
    const { out, saved } = take()
    out.set('title', '路灯不亮')
    b.deaf = true
    await out.saving.save()
    expect(out.saving.problem.value).toContain('都还在')
    expect([out.values.value.title, saved.mock.calls.length]).toEqual(['路灯不亮', 0])
    b.deaf = false
    await out.saving.save()
    expect([b.made.size, saved.mock.calls[0][0].id]).toEqual([1, 'r0'])
  })
  it('that was changed after such a save is not made twice, and says where it stands', async () => {
    const b = box()
    const { out, saved } = take()
    out.set('title', '路灯不亮')
    b.deaf = true
    await out.saving.save()
    b.deaf = false
    out.set('title', '路灯不亮，两盏')
    await out.saving.save()
    expect([b.made.size, out.saving.standing.value?.title, saved.mock.calls.length, out.values.value.title])
      .toEqual([1, '路灯不亮', 0, '路灯不亮，两盏'])
  })
  it('is not held up by hints that a slow box has not answered', async () => {
    vi.useFakeTimers()
    const b = box()
    const made = fetch
    let open = 0
    vi.stubGlobal('fetch', (r: Request, o: RequestInit) => {
      if (!r.url.endsWith('/similar')) return made(r, o)
      open++
      return new Promise((_, no) => o.signal!.addEventListener('abort', () => { open--; no(new DOMException('', 'AbortError')) }))
    })
    const { out } = take()
    for (const title of ['路', '路灯', '路灯不亮']) {
      out.set('title', title)
      await vi.advanceTimersByTimeAsync(1000)
      expect(open).toBe(1)
    }
    await out.saving.save()
    expect([open, b.made.size]).toEqual([0, 1])
  })
  it('that tells of danger goes out as an emergency, also before the hints have come, unless the desk chose otherwise', async () => {
    vi.useFakeTimers()
    const b = box()
    const made = fetch
    vi.stubGlobal('fetch', async (r: Request, o: RequestInit) => (r.url.endsWith('/similar')
      ? answer(200, { people: [], duplicates: [], danger: (await r.text()).includes('着火') }) : made(r, o)))
    const k = kind('event')
    k.fields = [{ ...text('title'), required: true }, text('content'), { ...text('type'), required: true },
      { ...text('urgency'), default: 'normal' }]
    k.steps[0].id = 'register'
    useReference().catalogue = { ...useReference().catalogue!, kinds: [k] }
    const last = () => JSON.parse([...b.made.values()].pop()!.body).fields

    const hurried = take().out
    hurried.set('content', '后街着火了')
    await hurried.saving.save()
    expect(last()).toMatchObject({ title: '后街着火了', type: '99', urgency: 'emergency' })

    const { out } = take()
    const write = async (path: string, value: string) => {
      out.set(path, value)
      await vi.advanceTimersByTimeAsync(1000)
      return [out.values.value.urgency, out.suggestions.presumed.value]
    }
    expect(await write('title', '后街着火')).toEqual(['emergency', true])
    expect(await write('title', '后街路灯')).toEqual(['normal', false])
    await write('title', '去年着火的房子')
    expect(await write('urgency', 'normal')).toEqual(['normal', false])
    out.set('title', '去年着火的房子要修')
    await out.saving.save()
    expect(last().urgency).toBe('normal')
  })
  it('keeps what was typed meanwhile when an earlier draft is taken up', async () => {
    box()
    const { out } = take()
    out.set('title', '新来的电话')
    await out.drafts.restore({ id: 'earlier', form: 'intake', saved_at: 1, data: { kind: 'event', title: '昨天的草稿' } })
    expect([out.values.value.title, out.drafts.offered.value.map((d) => d.data.title)]).toEqual(['昨天的草稿', ['新来的电话']])
    await out.drafts.restore(out.drafts.offered.value[0])
    expect([out.values.value.title, out.drafts.offered.value]).toEqual(['新来的电话', []])
  })
  it('fills in type, village and telephone, follows the text, and leaves alone what a person chose or cleared', () => {
    box()
    const k = kind('event')
    k.fields = ['title', 'type', 'village', 'reporter_phone'].map((key) => text(key))
    useReference().catalogue = { ...useReference().catalogue!, kinds: [k] }
    const parent = useSession().session?.box.organisation
    useReference().organisations = ['乐山村', '枫源村'].map((name) => ({ code: name, name, parent, level: 'village', record: '' }))
    const { out } = take()
    const propose = (value?: string) =>
      out.suggestions.advise({ units: [], type: value ? { path: 'type', value, text: '' } : undefined })
    const form = () => ['type', 'village', 'reporter_phone']
      .map((path) => `${out.values.value[path] ?? ''}${out.suggestions.aside(path) ? '?' : ''}`)
    out.set('title', '乐山村路灯不亮13905850777')
    propose('01')
    expect(form()).toEqual(['01?', '乐山村?', '13905850777?'])
    out.set('title', '枫源村')
    propose()
    expect(form()).toEqual(['', '枫源村?', ''])
    out.set('type', '05')
    out.set('village', '')
    out.set('reporter_phone', '110')
    out.set('title', '乐山村路灯不亮13905850777')
    propose('01')
    expect(form()).toEqual(['05', '', '110'])
  })
  it('asks for what the gate wants as soon as the type calls for it, with its usual value', async () => {
    const code = (key: string, more = {}) => ({ key, type: 'code' as const, title: { zh: key, en: key }, ...more })
    const k = kind('event')
    k.fields = [text('title'), code('type'), text('content'), code('scale', { default: '01' }), text('result')]
    k.gates = [{ id: 'graded', rules: [{ when: { field: 'type', in: ['02'] }, present: 'scale' }] }]
    k.steps[0].gate = 'graded'
    useReference().catalogue = { ...useReference().catalogue!, kinds: [k] }
    const { out } = take()
    const form = () => out.layout.shown.value.map((f) => f.key + (out.layout.required(f) ? '*' : ''))
    out.set('type', '01')
    await flushPromises()
    expect([form(), out.values.value.scale]).toEqual([['title', 'type', 'content'], undefined])
    out.set('type', '02')
    await flushPromises()
    expect([form(), out.values.value.scale]).toEqual([['title', 'type', 'content', 'scale*'], '01'])
    out.set('type', '01')
    await flushPromises()
    expect([form(), out.values.value.scale]).toEqual([['title', 'type', 'content'], undefined])
    out.set('type', '02')
    out.set('scale', '03')
    out.set('type', '01')
    await flushPromises()
    expect([form(), out.values.value.scale]).toEqual([['title', 'type', 'content', 'scale'], '03']) // somebody chose it
  })
  it('is of the kind that this person files most, and never of one that a tenant has added', () => {
    useReference().catalogue = { ...useReference().catalogue!, kinds: ['330681109/bench', 'errand', 'event', 'notice'].map(kind) }
    expect([creatable().map((k) => k.id), usualKind()]).toEqual([['event', 'errand', 'notice', '330681109/bench'], 'event'])
    useReference().filed = ['event', 'notice', 'notice']
    expect(usualKind()).toBe('notice')
    useReference().filed = ['330681109/bench', '330681109/bench', 'notice']
    expect(usualKind()).toBe('notice')
    useReference().filed = []
  })
  it('of a mediator is their committee\'s and their own, and only committees are offered', () => {
    const committee: Field = { key: 'committee', type: 'org', title: { zh: '', en: '' } }
    const assigned: Field = { ...committee, key: 'assigned', type: 'codes', table: 'accounts' }
    const cases = { ...kind('mediation'), family: 'mediation', fields: [text('title'), committee, assigned] }
    const reference = useReference()
    reference.catalogue = { ...reference.catalogue!, kinds: [cases] }
    reference.organisations = [['town', 'township'], ['panel', 'committee']].map(([code, level]) => ({ code, level, name: code })) as never
    expect(reference.choices(committee).map((c) => c.value)).toEqual(['panel'])
    useSession().session!.grants = [{ role: 'mediator', organisation: 'panel' }] as never
    const { out } = within(() => useIntake(ref('mediation'), () => undefined, () => undefined))
    expect(out.values.value).toEqual({ committee: 'panel', assigned: ['u'] })
    reference.organisations = []
  })
  it('keeps what was typed when it turns out to be of another kind', async () => {
    box()
    const of = ref('event')
    const { out } = within(() => useIntake(of, (k) => { of.value = k }, () => undefined))
    out.set('title', '其实是通知')
    of.value = 'notice'
    await flushPromises()
    expect(out.values.value.title).toBe('其实是通知')
  })
})

describe('a step', () => {
  const record = (more = {}) =>
    ({ id: 'a', kind: 'event', version: '1', fields: {}, clocks: [], timeline: [{ op: '1' }], ...more }) as unknown as RecordView
  const finish = { step: 'finish', title: '办结', effect: 'move', note: 'optional' } as unknown as Action
  it('sends what the box proposes, and what a choice brings with it', () => {
    const choices = [{ value: 'red', with: { round: 2 } }, { value: 'red', with: { round: 1 } }]
    const asks = [
      { ...text('to'), value: '330681' }, { ...text('colour'), value: 'red', choices }, { ...text('round'), value: 2, hidden: true },
    ]
    const { out, w } = within(() => useStep(record({ id: 'b' }), { ...finish, asks } as Action))
    w.unmount() // No draft is kept.
    expect([...out.extra, ...out.lists].map((f) => f.key)).toEqual(['to', 'colour'])
    expect(out.said()?.inputs).toEqual({ to: '330681', colour: 'red', round: 2 })
    out.choose(out.lists[0], 1)
    expect(out.said()?.inputs.round).toBe(1)
  })
  it('of a matter that a phone kept before the upgrade gets its inputs from the catalogue', () => {
    useReference().catalogue!.asks = { 'move/to': [text('to')] }
    const actions = [{ ...finish, allowed: true, holder: 'to' }, { effect: 'ask_extension', allowed: true }]
    expect(ahead(record({ actions }), kind('event'), [], () => true).actions).toMatchObject([{ asks: [{ key: 'to' }] }, { allowed: false }])
  })
  it('that was typed and never sent is offered again', async () => {
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('away')))
    const first = within(() => useStep(record(), finish))
    first.out.note.value = '已到现场，正在抢修'
    await vi.waitFor(async () => expect(await drafts('step')).toHaveLength(1), { timeout: 30_000 })
    first.w.unmount()
    const { out } = within(() => useStep(record(), finish))
    await vi.waitFor(() => expect(out.found.value).toBeTruthy(), { timeout: 30_000 })
    out.note.value = '已修好' // typed before anybody saw that there was a draft
    out.restore()
    expect(out.note.value).toBe('已到现场，正在抢修\n已修好')
  })
  it('proposes to protect what stands unprotected before anybody has typed', async () => {
    vi.stubGlobal('fetch', async () => answer(200, { protect: { path: 'restricted', value: 'informer', text: '举报人', why: '写到“举报”' } }))
    const accept = { ...finish, fields: [{ key: 'restricted' }] } as unknown as Action
    const { out } = within(() => useStep(record({ fields: { title: { v: '举报村干部' } } }), accept))
    await vi.waitFor(() => expect(out.protection.value?.value).toBe('informer'), { timeout: 30_000 })
    out.protect()
    expect([out.values.value.restricted, out.protection.value]).toEqual(['informer', undefined])
  })
  it('and any other part of a page brings back what was typed', async () => {
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('away')))
    const summary = ref('')
    within(() => useKept('handover-a', summary))
    summary.value = '汛情平稳'
    await vi.waitFor(async () => expect(await drafts('part')).toHaveLength(1), { timeout: 30_000 })
    const later = ref('')
    within(() => useKept('handover-a', later))
    await vi.waitFor(() => expect(later.value).toBe('汛情平稳'), { timeout: 30_000 })
  })
  it('shows what another officer does meanwhile, and counts it as seen once it could be read', async () => {
    vi.useFakeTimers()
    const seen: string[] = []
    vi.stubGlobal('fetch', async (r: Request) => {
      if (r.method === 'POST') seen.push((await r.json()).seen)
      return refused('changed_meanwhile', 409)
    })
    const { out } = within(() => useStep(record(), finish))
    out.moved(record({ version: '2', timeline: [{ op: '1' }, { op: '2', title: '更正' }] }))
    expect(out.changes.value.map((c) => c.title)).toEqual(['更正'])
    await out.send()
    await vi.advanceTimersByTimeAsync(2000)
    await out.send()
    expect(seen).toEqual(['1', '2'])
  })
})

describe('a page', () => {
  it.each([
    { grants: [{ role: 'duty_officer' }, { role: 'leader' }], reloads: 0 },
    { grants: [{ role: 'audit_admin' }], reloads: 1 },
    { grants: [{ role: 'duty_officer', organisation: 'elsewhere' }], reloads: 1 },
  ])('begins anew if its person signs in again and has lost a role: %j', async ({ grants, reloads }) => {
    const replace = vi.fn()
    vi.stubGlobal('location', Object.assign(new URL(location.href), { replace }))
    vi.stubGlobal('fetch', async () => answer(200, { ...useSession().session, grants }))
    const { out, w } = within(() => useSignIn())
    await out.submit()
    expect([out.problem.value, replace.mock.calls.length]).toEqual(['', reloads])
    w.unmount()
  })
  it.each([['post', 1], ['get', 0]] as const)('that begins anew says so if it drops a write: %s', async (method, warnings) => {
    const alert = vi.fn()
    vi.stubGlobal('alert', alert)
    vi.stubGlobal('location', Object.assign(new URL(location.href), { replace: vi.fn() }))
    vi.stubGlobal('fetch', async () => refused('session_expired', 401))
    const waits = method === 'post' ? api.post('/session/password', { body: { old: 'a', new: 'b' } }) : api.get('/workbench')
    await vi.waitFor(() => expect(useSession().signInNeeded).toBe(true))
    vi.stubGlobal('fetch', async () => answer(200, { ...useSession().session, grants: [] }))
    const { out, w } = within(() => useSignIn())
    await out.submit()
    expect(alert).toHaveBeenCalledTimes(warnings)
    useSession().signedIn(useSession().session!)
    await waits
    w.unmount()
  })
  it('whose data cannot be renewed keeps them and says of when they are', async () => {
    setServerTime(1_000_000)
    const tick = ref(0)
    const query = ref('a')
    let works = true
    const ask = () => (works ? Promise.resolve('figures') : Promise.reject(new Error('away')))
    const { out, w } = within(() => useResource(ask, [tick, query]))
    await flushPromises()
    works = false
    tick.value++
    await flushPromises()
    expect([out.data.value, [...stale.values()][0].why]).toEqual(['figures', 'away'])
    expect([...stale.values()][0].since).toBeLessThan(now() + 1)
    query.value = 'b' // another question: the old answer is none
    await flushPromises()
    expect([out.data.value, out.problem.value]).toEqual([null, 'away'])
    w.unmount()
    expect(stale.size).toBe(0)
  })

  it('gets its data where changes come faster than answers, and never goes back', async () => {
    const tick = ref(0)
    const query = ref('a')
    const answers: ((text: string) => void)[] = []
    const { out, w } = within(() => useResource(() => new Promise<string>((give) => answers.push(give)), [tick, query]))
    const after = async (what: () => unknown) => {
      what()
      await flushPromises()
      return out.data.value
    }
    for (let i = 0; i < 3; i++) await after(() => tick.value++)
    expect(await after(() => answers[0]('first'))).toBe('first')
    expect(await after(() => answers[2]('third'))).toBe('third')
    expect(await after(() => answers[1]('second'))).toBe('third')
    await after(() => { query.value = 'b' })
    expect(await after(() => answers[3]('to the question before'))).toBe('third')
    await after(() => void out.load()) // as after a person's step
    expect(await after(() => answers[4]('before the step'))).toBe('third')
    expect([await after(() => answers[5]('now')), out.busy.value]).toEqual(['now', false])
    w.unmount()
  })
})

describe('a list with further pages', () => {
  it('goes on from what was loaded anew meanwhile, and ends', async () => {
    const first = ref<string | null>('old')
    const { out, w } = within(() => useFurther(first, (pages) => {
      if (pages.length > 1) return undefined
      const of = pages[0]
      first.value = 'new'
      return Promise.resolve(`after ${of}`)
    }))
    await out.more()
    expect(out.pages.value).toEqual(['new', 'after new'])
    await out.more()
    expect(out.pages.value).toEqual(['new', 'after new'])
    w.unmount()
  })
})

describe('ten thousand alarms', () => {
  it('are one line with the gravest, the others on demand, and names are only ever text', async () => {
    const bell = useBell()
    bell.alarms = Array.from({ length: 100 }, (_, i) => ({
      id: String(i),
      level: i ? 2 : 1,
      state: 'raised',
      title: i ? '红牌超期' : '特急事件',
      organisation_name: '<img src=x onerror=alert(1)>\u202e村',
      raised_at: 1,
    }) as Alarm)
    bell.raised = 10_000
    const w = mount(BellBar, { global: { plugins: [pinia], stubs: { RouterLink: true } } })
    expect(w.findAll('.alarm').length).toBe(1)
    expect(w.find('.alarm').text()).toContain('特急事件')
    expect(w.text()).toContain('另 9999 条')
    await w.find('.more').trigger('click')
    expect(w.findAll('.alarm').length).toBe(100)
    expect(w.text()).toContain('10000')
    expect(w.find('img').exists()).toBe(false)
    expect(w.text()).toContain('<img src=x')
  })
  it('asks to telephone, even if a page of the person called has rung', () => {
    const alarm = (call: Partial<Alarm['call']>) => ({ call: { id: 'b', name: '李平', at: 1, ...call } }) as Alarm
    expect(useBell().callText(alarm({ at: Date.now() + 60_000 }))).toBe('')
    expect(useBell().callText(alarm({ phone: '13800001234' }))).toBe('请立即拨打 13800001234，李平 没有应答')
    expect(useBell().callText(alarm({}))).toBe('请立即打电话给 李平，没有应答')
    expect(useBell().callText(alarm({ phone: '13800001234', rang_at: 2 }))).toBe('请立即拨打 13800001234，李平 没有应答')
  })
  it('keeps the reason of an alarm when it asks to telephone', () => {
    const [title, matter] = ['危险区有住户不肯走或又回家了', '山洪风险']
    const alarm = { id: 'a', level: 1, state: 'raised', raised_at: 1, title, matter, call: { id: 'b', name: '李平', at: 1 } } as Alarm
    Object.assign(useBell(), { alarms: [alarm], raised: 1 })
    const w = mount(BellBar, { global: { plugins: [pinia], stubs: { RouterLink: true } } })
    expect(w.find('.alarm .what').text()).toBe(`${title} · ${matter}`)
    expect(w.find('.alarm .call').text()).toContain('李平')
  })
  it('says that it cannot ring before any alarm waits', async () => {
    Object.assign(useBell(), { alarms: [], raised: 0 })
    silent.value = true
    const w = mount(BellBar, { global: { plugins: [pinia], stubs: { RouterLink: true } } })
    expect(w.text()).toContain('告警不会响')
    silent.value = false
    await flushPromises()
    expect(w.text()).not.toContain('告警不会响')
  })
})
