// Saves a new matter exactly once, whatever happens on the way, and dispatches it or adds the call to an existing matter.
import { computed, ref, shallowRef, type Ref } from 'vue'
import { accusedField } from '../accuse'
import { answered, api, arrived, fieldErrors, sentence } from '../api'
import type { Schemas } from '../behind'
import type { Deliver } from '../deliver'
import { onlineUrgency } from '../field'
import { say } from '../i18n'
import { showMistake } from '../mistakes'
import { useReference } from '../stores/reference'
import type { RecordView, Registered } from '../types'
import type { Drafts } from './drafts'
import { withoutEmpty, type Form, type Values } from './form'
import { dispatchStep } from './kinds'
import type { Layout } from './layout'
import type { SuggestionControl, Suggestions } from './suggestions'
import type { CallWording } from './wording'

/** Carried is how a phone sends a matter, and what follows where that waits for a signal. */
export interface Carried {
  deliver: Deliver
  waits: () => void
}
/** How the form ended: with a new matter, a new matter that a unit has, or a call that was to be merged into a matter that stands. */
export type Ending = 'registered' | 'dispatched' | 'joined'
/** A dispatch as it stood in the form when its key was pressed. */
interface Dispatch {
  to: string
  wording?: string
  contact?: boolean
}
/** A matter that is saved, but whose dispatch was refused or got no answer. */
export interface Undispatched extends Dispatch {
  matter: Registered
  why: string
  refused: boolean
}
/** `matter` is the page to go on with. A call that was to be merged brings what became of it. */
export type Saved = (matter: Registered | RecordView, how: Ending, added?: Schemas['AddedCall']) => void

/** What the pages show and call. */
export interface Saving {
  problem: Ref<string>
  /** The matter that an earlier attempt made, although its answer was lost. */
  standing: Readonly<Ref<Registered | undefined>>
  /** The form can send the matter to a unit. */
  dispatches: Readonly<Ref<boolean>>
  undispatched: Readonly<Ref<Undispatched | undefined>>
  /** Registers the matter, and with `to` dispatches it to that unit. A wording that lacks a yes holds both back. */
  save: (to?: string) => Promise<void>
  dispatchAgain: () => Promise<void>
  /** Registers the call and merges it into an existing matter, which supplies the codes that the form lacks. */
  join: (id: string) => Promise<void>
}
/** What the other parts of the form call. */
interface SavingControl {
  /** An attempt got no answer, so the matter may exist. */
  maybeSaved: () => boolean
  /** Counts the form as it stands as such an attempt. */
  assumeSent: () => void
  reset: () => void
}
interface Options {
  layout: Pick<Layout, 'missing'>
  drafts: Pick<Drafts, 'id' | 'forget'>
  suggestions: Pick<Suggestions & SuggestionControl, 'danger' | 'cancel' | 'needsDangerCheck' | 'checkDanger'>
  wording: Pick<CallWording, 'look' | 'holds' | 'held' | 'said'>
  saved: Saved
  carried?: Carried
}
interface Body {
  kind: string
  step?: string
  fields: Values
}

const otherType = '99'

export function useSaving(form: Form, { layout, drafts, suggestions, wording, saved, carried }: Options): Saving & SavingControl {
  const { kindID, kind, step, values, errors, busy } = form
  const problem = ref('')
  const standing = ref<Registered>()
  const undispatched = shallowRef<Undispatched>()
  const dispatches = computed(() => !!kind.value && !!dispatchStep(kind.value))
  let unanswered: Body[] = []

  function requestBody(): Body {
    const online = kindID.value === 'event' && values.value.source === 'web' && values.value.urgency === 'normal'
    const fields = { ...withoutEmpty(values.value), ...(online && { urgency: onlineUrgency }) }
    return { kind: kindID.value, step: step.value?.id, fields }
  }
  /** completeEvent takes a missing subject from the description. A report of danger also gets a type, so that it waits for neither. */
  function completeEvent() {
    if (kindID.value !== 'event') return
    const { title, type, content = '' } = values.value
    const firstLine = [...String(content).trim().split('\n')[0]].slice(0, 40).join('')
    const cry = suggestions.danger.value || values.value.urgency === 'emergency'
    if (title || firstLine) values.value = { ...values.value, title: title || firstLine, ...(cry && { type: type || otherType }) }
  }
  function showFailure(e: unknown) {
    problem.value = sentence(e)
    errors.value = fieldErrors(e)
    void showMistake()
  }

  /** Repeating a dispatch under the same key dispatches nothing twice. */
  async function dispatch(matter: Registered, { to, wording, contact }: Dispatch) {
    const request = { path: { id: matter.id, step: 'dispatch' }, body: { seen: matter.version, inputs: { to }, wording, contact } }
    try {
      saved(await api.post('/records/{id}/steps/{step}', { ...request, key: `${drafts.id()}-dispatch` }) as RecordView, 'dispatched')
    } catch (e) {
      undispatched.value = { matter, to, wording, contact, why: sentence(e), refused: answered(e) }
    }
  }
  async function dispatchAgain() {
    if (busy.value || !undispatched.value) return
    busy.value = true
    await dispatch(undispatched.value.matter, undispatched.value)
    busy.value = false
  }
  async function save(to?: string) {
    if (busy.value || !kind.value || undispatched.value) return
    suggestions.cancel()
    problem.value = ''
    wording.held.value = undefined
    const changedUnseen = to ? wording.look() : undefined
    busy.value = true
    if (suggestions.needsDangerCheck()) await suggestions.checkDanger()
    const unseen = changedUnseen && await changedUnseen()
    busy.value = false
    completeEvent()
    errors.value = layout.missing()
    if (Object.keys(errors.value).length) return showMistake()
    if (to && wording.holds({ resume: () => save(to), unit: useReference().orgName(to) }, unseen)) return
    busy.value = true
    const body = requestBody()
    const sent = to && { to, ...wording.said(to) }
    // A draft is one matter, however often it is sent.
    const key = drafts.id()
    const post = (b: Body) => (carried
      ? carried.deliver({ path: '/records', body: { ...b }, key, title: String(b.fields.title ?? say(kind.value?.title)) })
      : api.post('/records', { body: b, key })) as Promise<Registered | undefined>
    try {
      const r = await post(body)
      drafts.forget()
      if (!r) carried?.waits()
      else if (sent) await dispatch(r, sent)
      else saved(r, 'registered')
    } catch (e) {
      showFailure(e)
      if (!answered(e)) unanswered.push(body)
      // Something was typed after a try that has arrived: no second matter.
      if (arrived(e)) for (const b of unanswered) standing.value ??= await post(b).catch(() => undefined)
    } finally {
      busy.value = false
    }
  }
  async function join(id: string) {
    if (busy.value) return
    suggestions.cancel()
    problem.value = ''
    errors.value = Object.fromEntries(Object.entries(layout.missing()).filter(([key]) => key === accusedField))
    if (Object.keys(errors.value).length) return showMistake()
    busy.value = true
    try {
      const r = await api.post('/records/{id}/calls', { path: { id }, body: requestBody(), key: `${drafts.id()}-call` })
      drafts.forget()
      // The caller's own page has the receipt to read out, but an emergency needs the desk first.
      const own = r.not_merged || (r.call.portal?.slip && r.urgency !== 'emergency')
      saved((own ? r.call : r) as RecordView, 'joined', r)
    } catch (e) {
      showFailure(e)
    } finally {
      busy.value = false
    }
  }

  function reset() {
    undispatched.value = standing.value = undefined
    unanswered = []
  }
  return {
    problem, standing, dispatches, undispatched, save, dispatchAgain, join, reset,
    maybeSaved: () => unanswered.length > 0,
    assumeSent: () => { unanswered = [requestBody()] },
  }
}
