// What rings at the desk: alarms of the box, which a named person
// acknowledges, and arrivals of my own queue (new, overdue, urged, offered),
// which ring until I have taken note of them.
import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { api } from '../api'
import { t } from '../i18n'
import { ring, serverNow } from '../live'
import { pinia } from '../pinia'
import type { Alarm, Decision, Row, Workbench } from '../types'
import { decidable } from './decisions'
import { useSession } from './session'

export type Arrival = 'new' | 'overdue' | 'urged' | 'offered' | 'decide' | 'mention'
export interface Arrived {
  key: string
  why: Arrival
  row: Row
}
const remember = 1000 // keys of arrivals that were taken note of
const alarmPause: Record<number, number> = { 1: 10_000, 2: 300_000 }
const arrivalPause = 60_000

/** arrivals lists what a workbench and what is to be decided bring to their
 *  reader, most pressing first. */
export function arrivals(bench: Workbench, runsDesk: boolean, decisions: Decision[] = []): Arrived[] {
  const mine = bench.queues.find((q) => q.id === 'mine')?.items ?? []
  const keyed = (why: Arrival, rows: Row[]) => rows.map((row) => ({ key: `${row.id}:${why}`, why, row }))
  // What comes back rings again, and so does what became an emergency.
  const fresh = (row: Row) => ({ key: `${row.id}:${row.scene ? 'scene' : 'new'}${row.returns || ''}`, why: 'new' as const, row })
  const home = bench.box?.organisation // what it offers itself asks nothing of it
  const late = (r: Row) => !!r.clock && ['yellow', 'red'].includes(r.clock.state) && r.clock.due_at <= bench.as_of
  return [
    ...keyed('decide', decisions.filter(decidable).map((d) => d.record)),
    ...keyed('offered', mine.filter((r) => r.badge.code === 'offered' && !(home && r.holder === home))),
    ...keyed('overdue', mine.filter(late)),
    ...mine.filter((r) => r.urged).map((row) => ({ key: `${row.id}:urged${row.urged}`, why: 'urged' as const, row })), // each time anew
    ...(runsDesk ? [...mine, ...bench.incoming.filter((r) => !mine.some((m) => m.id === r.id))] : mine).map(fresh),
  ]
}

const define = defineStore('bell', () => {
  const session = useSession()
  const alarms = ref<Alarm[]>([])
  /** raised counts what nobody has acknowledged, also what is not listed. */
  const raised = ref(0)
  let known = 0
  const waiting = ref<Arrived[]>([])
  /** blocked tells that the browser gives no sound until somebody clicks. */
  const blocked = ref(false)
  let timer = 0
  let sounding = 0 // the level that the timer repeats
  let rung = ''
  const told = new Set<string>()

  /** calls are emergencies that nobody has taken in time, and for which I am
   *  the second person. */
  const calls = computed(() => alarms.value.filter((a) => a.call && a.call.id === session.session?.user.id && a.call.at <= serverNow.value))
  /** aside is a page that is no desk: it rings when its person is called. */
  const aside = ref(false)
  const loud = computed(() => (aside.value ? calls.value : alarms.value.filter((a) => a.state === 'raised' && a.level <= 2 && mayTake(a))))
  /** mayTake: that a colleague took over is for a leader to know. */
  const mayTake = (a: Alarm) => session.runsDesk && (a.reason !== 'relieved' || session.has('leader'))
  /** sent is an emergency that I was sent to and have not looked at. */
  const sent = computed(() => waiting.value.some((a) => a.why === 'new' && a.row.scene))
  /** summoned are the call-outs that I have not answered. */
  const summoned = ref<string[]>([])
  const count = (why: Arrival) => waiting.value.filter((a) => a.why === why).length

  const place = () => `bell:${session.session?.user.id}`
  const noted = (): string[] | null => JSON.parse(localStorage.getItem(place()) ?? 'null')
  function note(keys: string[]) {
    localStorage.setItem(place(), JSON.stringify([...new Set([...(noted() ?? []), ...keys])].slice(-remember)))
  }

  async function loadAlarms() {
    const list = await api.get('/alarms')
    alarms.value = list.items
    raised.value = list.raised
    known = list.as_of
    sound()
  }
  /** takeAll acknowledges a flood as far as it was shown, but for emergencies. */
  async function takeAll() {
    await api.post('/alarms/acknowledge', { body: { until: known } })
    await loadAlarms()
  }
  /** take looks through a fresh workbench. The first look of a person
   *  counts as having seen what was there, but not what is late or an emergency. */
  function take(bench: Workbench, decisions: Decision[]) {
    const all = arrivals(bench, session.runsDesk, decisions)
    if (!noted()) note(all.filter((a) => a.why === 'new' && !a.row.task && !a.row.scene).map((a) => a.key))
    const known = new Set(noted())
    waiting.value = [...all, ...waiting.value.filter((a) => a.why === 'mention')].filter((a) => !known.has(a.key))
    sound()
  }
  /** Rings once for each new mention on the rows of the inbox. */
  function takeMentions(rows: Row[]) {
    const known = new Set(noted())
    const mentions = new Map(rows.filter((row) => row.mention).map((row) => [`${row.id}:mention${row.mention!.at}`, row]))
    const fresh = [...mentions].filter(([key]) => !known.has(key)).map(([key, row]): Arrived => ({ key, why: 'mention', row }))
    waiting.value = [...waiting.value.filter((a) => a.why !== 'mention'), ...fresh]
    sound()
  }
  /** mine keeps what I have just made myself from ringing. */
  const mine = (id: string) => note([`${id}:new`, `${id}:scene`])
  function takeNote() {
    note(waiting.value.map((a) => a.key))
    waiting.value = []
    sound()
  }
  /** seen: whoever opens a matter has heard of it. */
  function seen(id: string) {
    const here = waiting.value.filter((a) => a.row.id === id)
    if (!here.length) return
    note(here.map((a) => a.key))
    waiting.value = waiting.value.filter((a) => a.row.id !== id)
    sound()
  }
  async function acknowledge(a: Alarm) {
    await api.post('/records/{id}/steps/{step}', { path: { id: a.id, step: 'acknowledge' }, body: { seen: a.version } })
    await loadAlarms()
  }

  /** sound plays at once for what has come, then again until it is taken. */
  function sound() {
    const called = summoned.value.length > 0 || sent.value || waiting.value.some((a) => a.row.task) // to an emergency
    const level = called ? 1 : (loud.value[0]?.level ?? (waiting.value.length ? 3 : 0))
    const now = [...loud.value.map((a) => a.id), ...waiting.value.map((a) => a.key), ...summoned.value].sort().join()
    const fresh = now.split(',').filter((k) => k && !rung.split(',').includes(k))
    rung = now
    const silent = !level || (aside.value && document.hidden && level > 1) // a phone in a pocket rings for emergencies alone
    // A burst shares one sound: while an emergency rings, reports of danger and new rows neither add to its rhythm nor delay it.
    const shares = (key: string) => level === 1 && (key.endsWith(':new') || loud.value.some((a) => a.id === key && a.reason === 'danger'))
    if (!silent && level === sounding && fresh.every(shares)) return
    clearInterval(timer)
    sounding = silent ? 0 : level
    if (silent) return
    if (fresh.length) void play(level)
    timer = window.setInterval(() => void play(level), alarmPause[level] ?? arrivalPause)
  }
  async function play(level: number) {
    blocked.value = !(await ring(level))
    if (!blocked.value && !session.signInNeeded) await tell()
  }
  /** tell notes on an alarm that it rang on a page of the person called: the
   *  desk need not telephone. What does not arrive is told with the next ring. */
  async function tell() {
    const time = (a: Alarm) => `${a.id}:${a.raised_at}` // it may ring again
    for (const a of calls.value.filter((c) => !c.call!.rang_at && !told.has(time(c)))) {
      told.add(time(a))
      await api.post('/records/{id}/steps/{step}', { path: { id: a.id, step: 'note' }, body: { note: t('alarm.rang') } })
        .catch(() => told.delete(time(a)))
    }
  }
  /** callText says who is called over an alarm, or whom to telephone. */
  function callText(a: Alarm): string {
    if (!a.call || a.call.at > serverNow.value) return ''
    if (a.call.id === session.session?.user.id) return t(a.reason === 'relieved' ? 'alarm.relieved' : 'alarm.callsYou')
    if (a.reason === 'relieved')
      return a.call.rang_at
        ? t('alarm.told', { name: a.call.name })
        : t('alarm.tell', { name: a.call.name, phone: a.call.phone ?? '' })
    if (a.call.rang_at) return t('alarm.called', { name: a.call.name })
    return a.call.phone ? t('alarm.dial', { phone: a.call.phone, name: a.call.name }) : t('alarm.dialName', { name: a.call.name })
  }
  /** nameOf says what an alarm is about: the matter, or the unit that has not
   *  signed for its task, with the telephone. */
  function nameOf(a: Alarm): string {
    if (!a.unit) return a.matter || a.title
    const said = { unit: a.unit, task: a.task || a.title, phone: a.phone ?? '' }
    return a.phone ? t('alarm.unsigned', said) : t('alarm.unsignedNoPhone', said)
  }
  watch(() => [...calls.value.map((a) => a.id), ...summoned.value].join(), sound)
  document.addEventListener('visibilitychange', () => aside.value && sound())
  const enable = () => play(loud.value[0]?.level ?? 3)
  return {
    aside, summoned, calls, callText, nameOf, alarms, raised, takeAll, waiting, blocked, loud,
    count, loadAlarms, take, takeMentions, mine, takeNote, seen, mayTake, acknowledge, enable,
  }
})
export const useBell = () => define(pinia)
