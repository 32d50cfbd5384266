// What is suggested while a new matter is typed: values that the form fills in, and the box's hints,
// such as likely duplicates, the caller's earlier matters and words that tell of danger.
import { computed, nextTick, ref, shallowRef, type Ref } from 'vue'
import { accuses } from '../accuse'
import { api } from '../api'
import type { Schemas } from '../behind'
import { callerReader, focused, type Caller } from '../caller'
import { t } from '../i18n'
import { Delay } from '../pending'
import { phoneIn, sentenceFields, sentenceOf, villageIn } from '../sentence'
import { useReference } from '../stores/reference'
import { useSession } from '../stores/session'
import type { Duplicate, Protection, Row, SimilarCase } from '../types'
import { withoutEmpty, type Form, type Values } from './form'

export interface Hints {
  /** The caller's earlier matters. */
  earlier: Row[]
  duplicates: Duplicate[]
  /** The ids of the matters to which this call can be added. */
  addable: string[]
  cases: SimilarCase[]
  guides: Row[]
  conflicts: string[]
  /** Those who would know of an accusation. */
  named: string[]
  protect?: Protection
}
/** What the pages show. */
export interface Suggestions {
  hints: Readonly<Ref<Hints>>
  /** The emergency that this call may be about. */
  pressing: Readonly<Ref<Duplicate | undefined>>
  /** The restriction that the words call for, until somebody chooses one. */
  protection: Readonly<Ref<Protection | undefined>>
  /** The form asks whether this is an accusation. The box proposes no unit meanwhile. */
  seemsToAccuse: Readonly<Ref<boolean>>
  /** The words tell of danger. */
  danger: Readonly<Ref<boolean>>
  /** The form has made the matter an emergency for that reason. */
  presumed: Readonly<Ref<boolean>>
  /** The type and the units that the box proposes. */
  advice: Readonly<Ref<Schemas['DraftProposals'] | undefined>>
  advise: (proposals: Schemas['DraftProposals']) => void
  /** Says where a value came from, if the form filled it in. */
  aside: (path: string) => string | undefined
}
/** What the other parts of the form call. */
export interface SuggestionControl {
  /** A person has changed a field, which held `before`. */
  edited: (path: string, before: unknown) => void
  isFilledIn: (path: string) => boolean
  /** Asks the box for hints after a pause. */
  request: () => void
  /** Gives up hints that are on their way. A browser opens only six connections to a host, so slow hints would delay saving. */
  cancel: () => void
  /** The words typed last could still make the matter an emergency. */
  needsDangerCheck: () => boolean
  /** Checks those words now. If the box is slow, the form stays as it is. */
  checkDanger: () => Promise<void>
  /** Treats all values as a person's own, as those of a restored draft are. */
  forgetEdits: () => void
  reset: () => void
}
interface Options {
  /** An attempt to save may have arrived, so nothing more is filled in from the box. */
  maybeSaved: () => boolean
  /** Values of a known caller have been filled in. */
  onCallerFilled: () => void
}

const requestPause = 300 // ms
const dangerPatience = 1000 // ms that saving waits for the check of words that were typed last
const noHints = (): Hints => ({ earlier: [], duplicates: [], addable: [], cases: [], guides: [], conflicts: [], named: [] })

export function useSuggestions(form: Form, { maybeSaved, onCallerFilled }: Options): Suggestions & SuggestionControl {
  const { kindID, kind, step, values, errors, busy } = form
  const reference = useReference()
  const hints = shallowRef(noHints())
  const advice = shallowRef<Schemas['DraftProposals']>()
  /** filledIn are the fields that the form filled in, until somebody changes them. */
  const filledIn = ref(new Set<string>())
  const cleared = new Set<string>()
  const readCaller = callerReader()
  let known: { phone: unknown; caller: Caller } | undefined
  const caller = () => (known && known.phone === values.value.reporter_phone ? known.caller : {})
  const danger = ref(false)
  const presumed = computed(() => filledIn.value.has('urgency'))
  let urgencyChosen = false
  let checked = '' // the words for which `danger` holds

  function edited(path: string, before: unknown) {
    urgencyChosen ||= path === 'urgency'
    filledIn.value.delete(path)
    if (!values.value[path] && before) cleared.add(path)
    if (sentenceFields.includes(path)) pickOut()
    else if (path === 'reporter_phone') fillCaller()
  }
  /** fillIn gives a field a value, or takes its own back. What a person chose or cleared stays as it is. */
  function fillIn(path: string, value?: string) {
    const personal = cleared.has(path) || (values.value[path] && !filledIn.value.has(path))
    if (personal || value === (values.value[path] || undefined) || !kind.value?.fields.some((f) => f.key === path)) return
    values.value = { ...values.value, [path]: value }
    filledIn.value[value ? 'add' : 'delete'](path)
    if (value) delete errors.value[path]
  }
  /** pickOut runs with each key and asks nobody, so nothing arrives in a field while somebody types there. */
  function pickOut() {
    fillIn('reporter_phone', phoneIn(sentenceOf((path) => values.value[path])))
    fillCaller()
  }
  function namedVillage() {
    return villageIn(sentenceOf((path) => values.value[path]), reference.organisations, useSession().session?.box.organisation)
  }
  /** A village in the text goes before that of the caller's last matter. Another number takes back what the former one brought. */
  function fillCaller() {
    fillIn('village', namedVillage() ?? caller().village)
    fillIn('reporter_name', caller().reporter_name)
  }
  /** recognise leaves a field alone in which somebody has begun to type. A name under the cursor is selected, so typing replaces it. */
  async function recognise(found: Schemas['KnownCaller'] | undefined, signal: AbortSignal) {
    const phone = values.value.reporter_phone
    if (!found || known?.phone === phone) return
    const read = await readCaller(found, !values.value.reporter_name && !cleared.has('reporter_name'))
    if (signal.aborted || maybeSaved()) return
    for (const path of ['village', 'reporter_name'] as const) if (focused(path)?.value) delete read[path]
    known = { phone, caller: read }
    fillCaller()
    onCallerFilled()
    request()
    await nextTick()
    if (read.reporter_name) focused('reporter_name')?.select()
  }
  /** An event is taken down while somebody is on the telephone, so its type is filled in. */
  function advise(proposals: Schemas['DraftProposals']) {
    if (busy.value) return
    advice.value = proposals
    if (kindID.value === 'event' && !maybeSaved()) fillIn('type', proposals.type?.value)
  }

  const words = () => JSON.stringify([values.value.title, values.value.content])
  /** The desk's own words ring no alarm, so its form takes danger for an emergency until somebody chooses the urgency. */
  const mayPresume = () => step.value?.id === 'register' && !urgencyChosen && (presumed.value || values.value.urgency === 'normal')
  function noteDanger(found: boolean) {
    danger.value = found
    checked = words()
    if (!mayPresume() || found === presumed.value) return
    values.value = { ...values.value, urgency: found ? 'emergency' : 'normal' }
    filledIn.value[found ? 'add' : 'delete']('urgency')
    if (!busy.value) request() // An emergency has more likely duplicates.
  }
  const needsDangerCheck = () => mayPresume() && checked !== words() && !!(values.value.title || values.value.content)
  async function checkDanger() {
    const { title, content } = values.value
    const giveUp = new AbortController()
    const timer = window.setTimeout(() => giveUp.abort(), dangerPatience)
    const body = { kind: kindID.value, fields: { title, content } }
    const answer = await api.post('/similar', { body, signal: giveUp.signal }).catch(() => undefined)
    clearTimeout(timer)
    if (answer) noteDanger(!!answer.danger)
  }

  function aside(path: string) {
    if (!filledIn.value.has(path)) return undefined
    if (path === 'reporter_name' || (path === 'village' && !namedVillage())) return t('form.known')
    return t(['type', 'urgency'].includes(path) ? 'form.suggested' : 'form.picked')
  }
  const protection = computed(() => {
    const { protect } = hints.value
    return protect && !values.value[protect.path] ? protect : undefined
  })
  const seemsToAccuse = computed(() => !!protection.value && accuses(kind.value, { [protection.value.path]: protection.value.value }))
  const pressing = computed(() =>
    hints.value.duplicates.find((d) =>
      d.score === 100
      && [d.row.urgency, values.value.urgency].includes('emergency')
      && hints.value.addable.includes(d.row.id),
    ),
  )

  const pause = new Delay('similar matters')
  let asking = new AbortController()
  function cancel() {
    pause.cancel()
    asking.abort()
    asking = new AbortController()
  }
  /** chosen leaves out the type that the form filled in. */
  const chosen = (): Values =>
    Object.fromEntries(Object.entries(values.value).filter(([path]) => path !== 'type' || !filledIn.value.has(path)))
  function request() {
    cancel()
    pause.start(requestPause, async () => {
      try {
        const s = await api.post('/similar', { body: { kind: kindID.value, fields: withoutEmpty(chosen()) }, signal: asking.signal })
        const { people: earlier, duplicates, cases, guides, conflicts, protect } = s
        hints.value = { earlier, duplicates, cases, guides, conflicts, protect, addable: s.addable ?? [], named: s.named ?? [] }
        noteDanger(!!s.danger)
        await recognise(s.caller, asking.signal)
      } catch {
        // Hints only: the form goes on without them.
      }
    })
  }

  function forgetEdits() {
    filledIn.value.clear()
    cleared.clear()
    urgencyChosen = false
  }
  function reset() {
    hints.value = noHints()
    advice.value = undefined
    danger.value = false
    checked = ''
    forgetEdits()
    pickOut()
  }
  const isFilledIn = (path: string) => filledIn.value.has(path)
  return {
    hints, pressing, protection, seemsToAccuse, danger, presumed, advice, advise, aside,
    edited, isFilledIn, request, cancel, needsDangerCheck, checkDanger, forgetEdits, reset,
  }
}
