// Fills the stores from what the phone has kept, and keeps what they learn.
import { watch } from 'vue'
import { api, ApiError } from '../api'
import { setServerTime } from '../live'
import { isOwner, ownerNote, restoreOwner } from '../person'
import { useReference } from '../stores/reference'
import { useSession } from '../stores/session'
import { useWorkbench } from '../stores/workbench'
import type { RecordView, Session } from '../types'
import { boxTime, forget, heardTime, recall, remember, unpack } from './kept'

const mostMatters = 40

/** Taken has the place in full, which a matter that is opened has masked. */
interface Taken {
  changed: number
  place?: string
}

export const keptMatters = {
  place: (id: string) => recall<Taken>(`r/${id}/taken`)?.place,
  recall: (id: string) => recall<RecordView>(`r/${id}`),
  remember: (record: RecordView) => void remember(`r/${record.id}`, record),
  forget: (id: string) => forget((key) => key.startsWith(`r/${id}`)),
}

export async function takeOut() {
  await unpack()
  restoreOwner(recall<string>('owner'))
  const [session, reference, workbench] = [useSession(), useReference(), useWorkbench()]
  const kept = recall<Session>('session')
  if (kept && isOwner(kept.user.id) && (reference.catalogue = recall('catalogue') ?? null)) {
    session.session = kept
    reference.organisations = recall('organisations') ?? []
    reference.people = recall('people') ?? []
    workbench.bench = recall('bench') ?? null
    workbench.inbox = recall('inbox') ?? null
    setServerTime(boxTime())
  } else forget(() => true)
  watch(() => session.session, (s) => {
    if (!s?.seal || s.must_change_password || s.second_factor_due) return
    heardTime(s.box.server_time)
    void remember('owner', ownerNote())
    void remember('session', s)
  }, { flush: 'post' })
  for (const key of ['catalogue', 'organisations', 'people'] as const) watch(() => reference[key], (v) => remember(key, v))
  let taking = Promise.resolve()
  watch(() => workbench.bench, (bench) => {
    void remember('bench', bench)
    heardTime(bench!.as_of)
  })
  watch(() => workbench.inbox, (inbox) => {
    void remember('inbox', inbox)
    taking = taking.then(() => (inbox === workbench.inbox ? takeMatters() : undefined))
  })
  watch(() => session.signInNeeded, (ended) => (ended ? forget() : takeRest()))
  document.addEventListener('visibilitychange', () => setServerTime(boxTime())) // a page's own clock stands still while the phone sleeps
}

/** takeMatters keeps those that wait for this person. That is not reading them. */
async function takeMatters() {
  const { inbox, bench } = useWorkbench()
  const waiting = inbox?.groups.flatMap((g) => g.rows).flatMap((row) => (row.source === 'matters' && row.record) || []) ?? []
  const all = [...waiting, ...bench?.queues.flatMap((q) => q.items) ?? []]
  forget((key) => key.startsWith('r/') && !all.some((r) => key.startsWith(`r/${r.id}`)))
  if (useSession().runsDesk) return // the desk's turn is a township's
  for (const row of waiting.filter((r) => r.mine || r.helps || r.word).slice(0, mostMatters)) {
    if (recall<Taken>(`r/${row.id}/taken`)?.changed === row.changed_at) continue
    try {
      const record = (await api.get('/records/{id}/along', { path: { id: row.id }, anonymous: true })) as RecordView
      keptMatters.remember(record)
      void remember(`r/${row.id}/taken`, { changed: row.changed_at, place: record.fields.place?.v })
    } catch (e) {
      if (!(e instanceof ApiError) || e.problem.status !== 404) break // the next list tries again
    }
  }
}

/** takeRest keeps what hardly changes. */
export async function takeRest() {
  const none = (e: unknown) => (e instanceof ApiError && e.problem.status === 404 ? null : undefined)
  const [book, outlines] = await Promise.all([
    api.get('/phonebook', { anonymous: true }).catch(none),
    api.get('/map/outlines', { anonymous: true }).catch(none),
  ])
  if (book) await remember('phonebook', book)
  if (outlines !== undefined) await remember('outlines', outlines)
  await remember('people', useReference().people)
}
