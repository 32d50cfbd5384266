// What rings: the box's alarms until a named person acknowledges them, and the signals of the inbox until its person takes note.
import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { api } from '../api'
import { t } from '../i18n'
import { serverNow } from '../live'
import { pinia } from '../pinia'
import type { components } from '../schema'
import { ring, silent } from '../sound'
import type { Alarm } from '../types'
import { useSession } from './session'

export type Signal = components['schemas']['InboxSignal']
const remember = 1000 // keys of arrivals that were taken note of
const alarmPause: Record<number, number> = { 1: 10_000, 2: 300_000 }
const arrivalPause = 60_000

const define = defineStore('bell', () => {
  const session = useSession()
  const alarms = ref<Alarm[]>([])
  /** raised counts what nobody has acknowledged, also what is not listed. */
  const raised = ref(0)
  /** taken counts what is acknowledged and not cleared, likewise. */
  const taken = ref(0)
  let known = 0
  const signals = shallowRef<Signal[]>([])
  const waiting = shallowRef<Signal[]>([])
  let timer = 0
  let sounding = 0 // the level that the timer repeats
  let rung = ''

  /** calls are emergencies that nobody has taken in time, and for which I am
   *  the second person. */
  const calls = computed(() => alarms.value.filter((a) => a.call && a.call.id === session.session?.user.id && a.call.at <= serverNow.value))
  /** aside is a page that is no desk: it rings when its person is called. */
  const aside = ref(false)
  const loud = computed(() => (aside.value ? calls.value : alarms.value.filter((a) => a.state === 'raised' && a.level <= 2 && isMine(a))))
  /** isMine: that a colleague took over is for a leader to know. */
  const isMine = (a: Alarm) => session.runsDesk && (a.reason !== 'relieved' || session.has('leader'))
  /** An alarm about a matter that mentions somebody on the roster rings for them too, until they have fetched somebody else. */
  const mayTake = (a: Alarm) => isMine(a) && !a.recused
  /** The emergencies on the red bar. One that the person's unit has not signed for stays there after they have taken note. */
  const emergencies = computed(() => signals.value.filter((s) => s.why === 'emergency' && (s.unsigned || waiting.value.includes(s))))
  /** summoned are the call-outs that I have not answered. */
  const summoned = ref<string[]>([])
  const count = (why: Signal['why']) => new Set(waiting.value.filter((s) => s.why === why).map((s) => s.record ?? s.key)).size

  const place = () => `signals:${session.session?.user.id}`
  const noted = (): string[] | null => JSON.parse(localStorage.getItem(place()) ?? 'null')
  function note(keys: string[]) {
    localStorage.setItem(place(), JSON.stringify([...new Set([...(noted() ?? []), ...keys])].slice(-remember)))
  }

  async function loadAlarms() {
    const list = await api.get('/alarms')
    alarms.value = list.items
    raised.value = list.raised
    taken.value = list.acknowledged
    known = list.as_of
    sound()
  }
  /** takeAll acknowledges a flood as far as it was shown, but for emergencies. */
  async function takeAll() {
    await api.post('/alarms/acknowledge', { body: { until: known } })
    await loadAlarms()
  }
  /** Takes the signals of a fresh inbox. Rows that were there at a person's first look, or that they have just unfolded, are not new. */
  function take(all: Signal[], unfolded = false) {
    const old = all.filter((s) => s.why === 'new' && !signals.value.some((before) => before.key === s.key))
    if (unfolded || !noted()) note(old.map((s) => s.key))
    const known = new Set(noted())
    signals.value = all
    waiting.value = all.filter((s) => !known.has(s.key))
    sound()
  }
  function silence(heard: Signal[]) {
    if (!heard.length) return
    note(heard.map((s) => s.key))
    take(signals.value)
  }
  const takeNote = () => silence(waiting.value)
  /** Whoever opens a matter has heard of it. */
  const seen = (id?: string) => silence(waiting.value.filter((s) => s.record === id))
  async function acknowledge(a: Alarm) {
    await api.post('/records/{id}/steps/{step}', { path: { id: a.id, step: 'acknowledge' }, body: { seen: a.version } })
    await loadAlarms()
  }

  /** sound plays at once for what has come, then again until it is taken. */
  function sound() {
    const called = summoned.value.length > 0 || count('emergency') > 0
    const level = called ? 1 : (loud.value[0]?.level ?? (waiting.value.length ? 3 : 0))
    const now = [...loud.value.map((a) => a.id), ...waiting.value.map((a) => a.key), ...summoned.value].sort().join()
    const fresh = now.split(',').filter((k) => k && !rung.split(',').includes(k))
    rung = now
    const quiet = !level || (aside.value && document.hidden && level > 1) // a phone in a pocket rings for emergencies alone
    // A burst shares one sound: while an emergency rings, reports of danger and new rows neither add to its rhythm nor delay it.
    const shares = (key: string) => level === 1 && (key.includes(':new') || loud.value.some((a) => a.id === key && a.reason === 'danger'))
    if (!quiet && level === sounding && fresh.every(shares)) return
    clearInterval(timer)
    sounding = quiet ? 0 : level
    if (quiet) return
    if (fresh.length) void ring(level)
    timer = window.setInterval(() => void ring(level), alarmPause[level] ?? arrivalPause)
  }
  /** callText says whom to telephone until a person acknowledges. That their page rang proves nothing, since it may be muted. */
  function callText(a: Alarm): string {
    if (!a.call || a.call.at > serverNow.value) return ''
    if (a.call.id === session.session?.user.id) return t(a.reason === 'relieved' ? 'alarm.relieved' : 'alarm.callsYou')
    if (a.reason === 'relieved') return t('alarm.tell', { name: a.call.name, phone: a.call.phone ?? '' })
    return a.call.phone ? t('alarm.dial', { phone: a.call.phone, name: a.call.name }) : t('alarm.dialName', { name: a.call.name })
  }
  /** nameOf says why an alarm rings and about which matter, or which unit has not signed for its task, with the telephone.
   *  The reason comes first, since a narrow line is cut at its end. That of an emergency is the level, which stands beside the name. */
  function nameOf(a: Alarm): string {
    if (!a.unit) return [a.reason === 'emergency' && a.matter ? '' : a.title, a.matter].filter(Boolean).join(' · ')
    const said = { unit: a.unit, task: a.task || a.title, phone: a.phone ?? '' }
    return a.phone ? t('alarm.unsigned', said) : t('alarm.unsignedNoPhone', said)
  }
  watch(() => [...calls.value.map((a) => a.id), ...summoned.value].join(), sound)
  document.addEventListener('visibilitychange', () => aside.value && sound())
  watch(silent, (is) => { if (!is && sounding) void ring(sounding) }) // What could not be heard does not wait for its next turn.
  return {
    aside, summoned, calls, callText, nameOf, alarms, raised, taken, takeAll, waiting, loud,
    count, loadAlarms, take, emergencies, takeNote, seen, mayTake, acknowledge,
  }
})
export const useBell = () => define(pinia)
