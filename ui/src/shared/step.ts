// A step, as its definition asks: fields, inputs, addressee, note. When
// somebody else acted meanwhile it keeps what was typed and shows what
// changed, to repeat or drop.
import { computed, onMounted, ref, watch } from 'vue'
import { accusedField, accuses, fits, keepAway, unanswered } from './accuse'
import { api, ApiError, arrived, fieldErrors, newKey, sentence } from './api'
import { fieldOf, proposed, setBy } from './asks'
import { correctable, keyOf } from './conversation/corrections'
import { stepParcel, type Deliver } from './deliver'
import { DraftKeeper, drafts, type Draft } from './drafts'
import { entered, inPlan, nextDue, written } from './filling'
import { notYet, ofEach, restricts, wanted } from './gates'
import { say, t } from './i18n'
import { now } from './live'
import { showMistake } from './mistakes'
import { answerOf, useAnswer } from './outward'
import { Delay } from './pending'
import { useProtection } from './protect'
import { useReference } from './stores/reference'
import type { Action, Ask, DocumentType, Field, Kind, RecordView, TimelineEntry } from './types'
import { useStepWording } from './wording'

export type Values = Record<string, unknown>
/** StepBody is what a person said for a step. */
export interface StepBody {
  fields: Values
  inputs: Values
  note: string
  answer?: string
  wording?: string
  contact?: boolean
  keep_dispatch?: boolean
}
export interface Asked {
  path: string
  field: Field
  required: boolean
  brief?: string[]
}

/** shownValues are the values that this person sees whole, under a path. */
function shownValues(record: RecordView, under: (path: string) => boolean): Values {
  const open = Object.entries(record.fields).filter(([p, v]) => under(p) && !v.masked && !v.hidden && v.v !== undefined)
  return Object.fromEntries(open.map(([p, v]) => [p, v.v]))
}
const within = (key: string) => (path: string) => path === key || path.startsWith(`${key}/`)

/** Typed is what the draft of a form holds. */
interface Typed {
  values: Values
  inputs: Values
  note: string
  answer?: string
  wording?: string
}
const toRead = 1500 // ms until what others did counts as seen

/** Given is what a form begins with: a document to file, or what was said
 *  before and is said again. */
export interface Given {
  values?: Values
  inputs?: Values
  /** A step that needs no input and is taken first, when the form is submitted: 受理 before 交办. */
  first?: Action
  /** Fields that the form shows for checking. */
  review?: string[]
  /** The field that a correction asks for. Without it or any values, the form has all that may be corrected. */
  corrects?: string
}

export function useStep(record: RecordView, action: Action, given: Given = {}, deliver?: Deliver) {
  const kind = useReference().kind(record.kind) as Kind
  const values = ref<Values>({})
  const inputs = ref<Values>({})
  const note = ref('')
  const answer = useAnswer(answerOf(record, action, given.first), (key) => (key === 'note' ? note.value : whole()[key]))
  const wording = useStepWording(record, action, () => inputs.value)
  const errors = ref<Record<string, string>>({})
  const problem = ref('')
  const changes = ref<TimelineEntry[]>([])
  const busy = ref(false)
  /** The fields that a correction shows. */
  const amended = ref<string[]>([])
  const firstTaken = ref(false)
  let seen = record.version
  let key = newKey()
  const before: Values = {}

  const amends = action.effect === 'amend'
  const standing = shownValues(record, () => true)
  const whole = () => ({ ...standing, ...values.value })
  keepAway(() => whole()[accusedField])
  /** of such a matter this says whom a step brings it to, and what follows. */
  const says = action.holder === 'to' ? t('accuse.sends') : action.step === 'forward' ? t('accuse.forwards') : undefined
  const accusing = accuses(kind, standing) ? says : undefined
  /** Who still works on the source of a case that this form restricts. An accusation names its readers instead. */
  const restricting = computed(() =>
    (restricts(kind, (path) => whole()[path]) && !accuses(kind, whole()) ? record.on_restricting : undefined))
  const keepDispatch = ref(false)
  /** The box's warning that this step makes an emergency of a report of danger, unless it names another urgency. */
  const danger = ['accept', 'dispatch'].includes(action.step) ? record.notes?.find((n) => n.id === 'danger_default')?.text : undefined
  const amendable = amends ? correctable(kind, record, action) : []
  const declared = action.asks ?? []
  const ofKind = kind.steps.find((s) => s.id === action.step)?.inputs ?? action.inputs ?? []
  const beyondKind = declared.filter((a) => !a.hidden && !ofKind.some((f) => f.key === a.key))
  const documents = declared.find((a) => a.key === 'document')
  /** The inputs with listed choices. That of the document stands apart, above the document's fields. */
  const lists = beyondKind.filter((a) => a.choices && a !== documents)
  /** whenField asks when it was, of steps that may tell of something earlier. */
  const whenField = declared.filter((a) => a.key === 'start').map(fieldOf).pop()

  const mark = useProtection(record, values, whole, (path) => [...amendable, ...action.fields ?? []].some((f) => f.key === path))
  const definition = kind.steps.find((s) => s.id === action.step)
  const gated = computed(() => wanted(kind, definition, (path) => values.value[path] ?? record.fields[path]?.v))
  const asked = computed<Asked[]>(() => {
    if (amends) {
      const chosen = [...new Set([...amended.value, mark.marked.value])].flatMap((key) => amendable.find((f) => f.key === key) ?? [])
      return chosen.map((f) => ({ path: f.key, field: f, required: false }))
    }
    return (action.fields ?? []).filter((f) => !f.value).filter(fits(kind, whole())).flatMap((f) => {
      const whole = kind.fields.find((x) => x.key === f.key)
      if (!whole) return []
      const later = notYet(kind, definition, f.key)
      const field = later.length ? { ...whole, fields: whole.fields!.filter((part) => !later.includes(part.key)) } : whole
      const brief = field.type === 'group' && !f.required ? ofEach(kind, definition, f.key) : undefined
      return [{ path: f.key, field, required: !!f.required || gated.value.includes(f.key), brief }]
    })
  })
  const extra = [...ofKind, ...beyondKind.filter((a) => !a.choices && a.key !== whenField?.key).map(fieldOf)]

  const valid = ref(Object.fromEntries(declared.filter((a) => a.choices).map((a) => [a.key, new Set(a.choices!.map((c) => c.value))])))
  /** narrow asks the box which addressees it would accept. Those of an accusation depend on whom the form names. */
  async function narrow() {
    for (const ask of declared.filter((a) => a.lookup && a.type !== 'record' && !accuses(kind, standing))) {
      const path = { id: record.id, step: action.step, input: ask.key }
      // Without an answer everybody stays listed, and the box explains a wrong choice when the form is sent.
      const list = await api.get('/records/{id}/steps/{step}/choices/{input}', { path }).catch(() => undefined)
      if (list) valid.value[ask.key] = new Set(list.choices.map((c) => c.value))
    }
  }

  const document = computed<DocumentType | undefined>(() =>
    kind.documents?.find((d) => d.id === (action.document || inputs.value.document)),
  )
  const documentPath = computed(() => `documents/${document.value?.id}/${inputs.value.item ?? 0}`)
  const documentFields = computed<Asked[]>(() =>
    action.effect !== 'document'
      ? []
      : (document.value?.fields ?? []).map((f) => ({
        path: `${documentPath.value}/${f.key}`,
        field: f,
        required: !!f.required,
      })),
  )

  function choose(ask: Ask, at: number) {
    inputs.value = { ...inputs.value, ...setBy(ask, ask.choices![at]) }
    delete errors.value[ask.key]
    if (ask === documents) startDocument()
  }
  /** startDocument fills the chosen document from what is known. */
  function startDocument() {
    if (action.effect !== 'document') return
    const d = document.value
    const known = Object.entries(d ? written(kind, d, inputs.value.item as number, standing) : {})
      .map(([key, v]): [string, unknown] => [`${documentPath.value}/${key}`, v])
      .concat(Object.entries(given.values ?? {}).filter(([path]) => within(documentPath.value)(path)))
      .filter(([path]) => !record.fields[path]) // what stands masked is kept
    const ofMatter = Object.entries(values.value).filter(([path]) => !within('documents')(path))
    values.value = { ...Object.fromEntries([...ofMatter, ...known]), ...shownValues(record, within(documentPath.value)) }
  }
  /** changed are the values that differ from what was shown. */
  const changed = () =>
    Object.fromEntries(
      Object.entries(values.value).filter(([p, v]) => v !== before[p] && (v !== '' || before[p] !== undefined)),
    )
  /** Adds fields to a correction, with their present values. */
  function alsoAmend(paths: string[]) {
    const keys = amendable.map((f) => f.key).filter((key) => paths.some(within(key)) && !amended.value.includes(key))
    if (!keys.length) return
    const present = shownValues(record, (path) => keys.includes(keyOf(path)))
    amended.value = [...amended.value, ...keys]
    Object.assign(before, present)
    values.value = { ...present, ...values.value }
  }

  function begin() {
    const said = given.corrects ? [given.corrects] : Object.keys(given.values ?? {})
    alsoAmend(said.length ? said : amendable.map((f) => f.key))
    for (const a of asked.value) Object.assign(before, shownValues(record, within(a.path)))
    if (danger) before.urgency = 'emergency' // So any other choice is sent, also the one that the matter has now.
    values.value = { ...before, ...(amends ? {} : entered(asked.value, standing)), ...given.values }
    const implied = declared.map((ask) => ask.choices?.find((c) => c.value === given.inputs?.[ask.key])?.with)
    const stated = Object.entries(given.inputs ?? {}).filter(([, v]) => v !== undefined)
    inputs.value = Object.assign(proposed(declared), ...implied, Object.fromEntries(stated))
    // An empty list says that nobody was chosen; programs leave it out.
    for (const f of ofKind) if (f.type === 'orgs') inputs.value[f.key] ??= []
    for (const f of ofKind) if (f.default) inputs.value[f.key] ??= f.default
    const replaces = Object.keys(record.fields).some((path) => amended.value.includes(keyOf(path)))
    for (const f of ofKind) if (f.table === 'amend_reason') inputs.value[f.key] ??= replaces ? 'typo' : 'supplement'
    startDocument()
  }
  begin()

  // What is typed is kept as at a new matter, and offered when the form was
  // left, or the page died.
  const keeper = new DraftKeeper(`${record.id}-${action.step}`.replace(/[^\w-]/g, '-').slice(0, 64), 'step')
  const found = ref<Draft>()
  const begun = { values: { ...values.value }, inputs: { ...inputs.value } }
  let kept = false
  /** together joins what was typed before with what is typed now, which
   *  counts where both are. */
  function together(): Typed {
    const texts = { note: note.value, answer: answer.edited.value, wording: wording.edited.value }
    const typed = { values: amends ? changed() : values.value, inputs: inputs.value, ...texts }
    const before = found.value?.data as unknown as Typed | undefined
    if (!before) return typed
    const since = (m: Values, at: Values) => Object.fromEntries(Object.entries(m).filter(([p, v]) => v !== at[p]))
    return {
      values: { ...before.values, ...since(typed.values, begun.values) },
      inputs: { ...before.inputs, ...since(typed.inputs, begun.inputs) },
      note: [before.note, typed.note].filter(Boolean).join('\n'),
      answer: typed.answer ?? before.answer,
      wording: typed.wording ?? before.wording,
    }
  }
  const keep = () => keeper.save({ ...together() })
  watch([values, inputs, note, answer.edited, wording.edited], () => {
    kept = true
    keep()
  })
  watch(answer.text, () => delete errors.value.answer)
  watch(wording.text, () => delete errors.value.wording)
  const opened = now()
  onMounted(mark.look) // also what others wrote
  onMounted(async () => { found.value = (await drafts('step', opened).catch(() => [])).find((d) => d.id === keeper.id) })
  function restore() {
    const all = together()
    found.value = undefined
    alsoAmend(Object.keys(all.values))
    values.value = { ...values.value, ...all.values }
    inputs.value = { ...inputs.value, ...all.inputs }
    note.value = all.note
    if (answer.declared) answer.edited.value = all.answer
    if (wording.offer.value) wording.edited.value = all.wording
  }
  function discard() {
    if (!kept) return forget()
    found.value = undefined
    keep()
  }
  function forget() {
    if (kept || found.value) void keeper.forget().catch(() => undefined) // offered again, nothing worse
    found.value = undefined
  }

  /** follow keeps what the form says of a plan's next part in step with the plan. */
  function follow() {
    for (const [path, v] of Object.entries(nextDue(whole())))
      if (asked.value.some((a) => a.path === path)) values.value[path] = v
  }
  if (asked.value.some((a) => a.path === 'next_on')) follow()
  const set = (path: string, v: unknown) => {
    values.value = { ...values.value, [path]: v }
    delete errors.value[path]
    if (inPlan(path)) follow()
    mark.look()
  }
  const setInput = (path: string, v: unknown) => {
    inputs.value = { ...inputs.value, [path]: v }
    delete errors.value[path]
  }
  /** take fills in what was proposed, wherever the step asks for it. */
  const asks = computed(() => [...asked.value.map((a) => a.path), ...extra.map((f) => f.key)])
  const take = (proposal: Values) => {
    for (const [path, v] of Object.entries(proposal))
      if (asked.value.some((a) => a.path === path)) set(path, v)
      else if (extra.some((f) => f.key === path)) setInput(path, v)
  }
  const filled = (m: Values) => Object.fromEntries(Object.entries(m).filter(([, v]) => v !== undefined && v !== ''))

  /** lacking says what is asked for and empty. What stands masked is there;
   *  of a box to tick the server says why it must be. */
  function lacking(): Record<string, string> {
    const empty = (v: unknown) => v === undefined || v === '' || (Array.isArray(v) && !v.length)
    const wanted = [
      ...[...asked.value, ...documentFields.value]
        .filter((a) => a.required && !record.fields[a.path])
        .map((a) => ({ ...a, value: values.value[a.path] })),
      ...extra.filter((f) => f.required).map((f) => ({ path: f.key, field: f, value: inputs.value[f.key] })),
    ].filter((w) => !['group', 'bool'].includes(w.field.type) && empty(w.value))
    const out = Object.fromEntries(wanted.map((w) => [w.path, t('form.required', { what: say(w.field.title) })]))
    if (unanswered(kind, whole()) && asked.value.some((a) => a.path === accusedField)) out[accusedField] = t('accuse.ask')
    if (action.note === 'required' && !note.value.trim()) out.note = t('form.required', { what: action.note_title ?? t('step.note') })
    if (answer.declared?.required && !answer.text.value?.trim()) out.answer = t('form.required', { what: t('record.answer') })
    if (wording.isEmpty()) out.wording = t('form.required', { what: t('record.wording') })
    return out
  }

  /** said gives what was filled in, or null where something is missing. A wording that lacks a yes calls `resume` when it gets one. */
  function said(resume?: () => unknown): StepBody | null {
    problem.value = ''
    errors.value = lacking()
    if (Object.keys(errors.value).length) void showMistake()
    const body = {
      fields: changed(), inputs: filled(inputs.value), note: note.value, answer: answer.text.value,
      ...wording.said(), keep_dispatch: (restricting.value && keepDispatch.value) || undefined,
    }
    return Object.keys(errors.value).length || wording.holds({ resume }) ? null : body
  }
  /** send gives the new record, the old one while the step waits for a signal, or null where something is in the way. */
  async function send(resume?: () => unknown): Promise<RecordView | null> {
    const body = busy.value ? null : said(resume)
    if (!body) return null
    busy.value = true
    try {
      const ofFirst = given.first?.answer && body.answer
      if (given.first?.answer) delete body.answer
      if (given.first && !firstTaken.value) {
        const path = { id: record.id, step: given.first.step }
        const fields = danger && body.fields.urgency ? { urgency: body.fields.urgency } : undefined
        seen = (await api.post('/records/{id}/steps/{step}', { path, body: { seen, fields, answer: ofFirst } })).version
        firstTaken.value = true
      }
      const post = () => deliver
        ? deliver({ ...stepParcel(record, action), body: { seen, ...body }, key })
        : api.post('/records/{id}/steps/{step}', { path: { id: record.id, step: action.step }, body: { seen, ...body }, key })
      const after = await post().catch((e: unknown) => {
        if (!arrived(e)) throw e
        key = newKey() // this is another step, on what the earlier try made
        return post()
      })
      forget()
      return (after as RecordView | undefined) ?? record
    } catch (e) {
      refused(e)
      return null
    } finally {
      busy.value = false
    }
  }
  function refused(e: unknown) {
    problem.value = sentence(e)
    errors.value = Object.fromEntries(Object.entries(fieldErrors(e)).map(([f, m]) => [f.replace(/^_/, ''), m]))
    alsoAmend(Object.keys(errors.value)) // Some values are only valid together.
    void showMistake()
    if (!(e instanceof ApiError) || e.problem.code !== 'changed_meanwhile') return
    changes.value = e.problem.changes ?? []
    seen = e.problem.version ?? seen
  }

  /** moved shows what others do while this form is open. Who sends before they
   *  can have read it is refused, and asked. */
  function moved(now: RecordView) {
    wording.follow(now)
    if (busy.value || now.version === seen) return
    const known = new Set(record.timeline.map((e) => e.op))
    changes.value = now.timeline.filter((e) => !known.has(e.op))
    new Delay('time to read').start(toRead, () => { seen = now.version })
  }

  return {
    firstTaken, accusing, danger, protection: mark.protection, protect: mark.accept, found, restore, discard, forget, moved,
    kind, values, inputs, note, answer, wording, restricting, keepDispatch, errors, problem,
    changes, busy, asked, extra, lists, choose, valid, narrow,
    documents, document, documentFields,
    whenField, set, setInput, asks, take, said, send,
  }
}
