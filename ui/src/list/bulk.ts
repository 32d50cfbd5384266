// The same step on several matters: each is a request of its own, so that
// one that is refused holds nothing up, and says why.
import { ref, type Ref } from 'vue'
import { api, newKey, sentence } from '../shared/api'
import { fitted } from '../shared/asks'
import type { StepBody } from '../shared/step'
import type { Action, RecordView } from '../shared/types'
import { lacksWording, offerFor, receiversOf, useWording, type Wording } from '../shared/wording'
import { t } from './words'

// What is said alike to many. Papers, handovers and merges are for each alone.
const together = ['urge', 'card', 'move', 'note', 'instruct', 'copy', 'assist', 'assist_done', 'receipt', 'link']
const atOnce = 4
export const mostTogether = 100

export interface Shared {
  action: Action
  /** possible counts the matters on which the step can be taken now. */
  possible: number
}
/** alike names what is one step for several matters: urging, cards and words ask
 *  the same of every kind, a move is its kind's own. */
export const alike = (r: RecordView, a: Action) => (a.effect === 'move' || a.fields?.length ? `${r.kind}/${a.step}` : a.step)
const urges = (s: Shared) => Number(s.action.effect === 'urge')
/** sharedSteps lists the steps of some of the records, most common first. */
export function sharedSteps(records: RecordView[]): Shared[] {
  const steps = new Map<string, Shared>()
  for (const r of records) {
    for (const action of r.actions) {
      if (!action.allowed || action.answer?.alone || !together.includes(action.effect)) continue
      const key = alike(r, action)
      const known = steps.get(key)
      steps.set(key, { action: known && !action.answer ? known.action : action, possible: (known?.possible ?? 0) + 1 })
    }
  }
  return [...steps.values()].sort((a, b) => b.possible - a.possible || urges(b) - urges(a))
}

async function inTurn<T, R>(items: T[], f: (item: T) => Promise<R>): Promise<R[]> {
  const out: R[] = []
  for (let i = 0; i < items.length; i += atOnce) out.push(...await Promise.all(items.slice(i, i + atOnce).map(f)))
  return out
}
export const loadAll = (ids: string[]) => inTurn(ids, (id) => api.get('/records/{id}', { path: { id } }) as Promise<RecordView>)

/** The wording of one matter in the form of a step for several. */
export interface Worded {
  record: RecordView
  wording: Wording
  seen: Readonly<Ref<boolean>>
  see: () => void
}
/** wordingsOf gives the wordings that would go with a step. `inputs` are those of its form. */
export const wordingsOf = (records: RecordView[], step: string, inputs: () => StepBody['inputs']): Worded[] =>
  records.flatMap((record) => {
    const action = record.actions.find((a) => a.step === step && a.allowed)
    const offer = action && offerFor(record, action)
    if (!offer) return []
    const seen = ref(!lacksWording(record, action))
    const wording = useWording(ref(offer), () => receiversOf(inputs()))
    return { record, wording, seen, see: () => { seen.value = true } }
  })
/** A wording goes only if it was seen, and edited or confirmed where it needs that. */
export const goes = ({ wording, seen }: Worded) => seen.value && !wording.doubtful.value && !!wording.text.value.trim()
export function saidOf(worded: Worded | undefined, inputs: StepBody['inputs']) {
  if (!worded) return {}
  const { offer, text, givesContact } = worded.wording
  const isNew = offer.value!.missing || text.value !== offer.value!.text
  return { wording: goes(worded) && isNew ? text.value : undefined, contact: givesContact(receiversOf(inputs)) }
}

export interface Outcome {
  record: RecordView
  after?: RecordView
  /** why it was refused, in words. */
  why?: string
  /** It went without a new wording, although it lacks one. */
  bare?: boolean
}
export const takeAll = (records: RecordView[], step: string, body: StepBody, wordings: Worded[] = []) =>
  inTurn(records, async (record): Promise<Outcome> => {
    const action = record.actions.find((a) => a.step === step)
    const unseen = action?.effect === 'move' && action.answer && (action.answer.alone || body.answer === undefined)
    if (unseen) return { record, why: t('answerAlone') }
    const said = saidOf(wordings.find((one) => one.record.id === record.id), body.inputs)
    try {
      const after = await api.post('/records/{id}/steps/{step}', {
        path: { id: record.id, step },
        body: {
          fields: body.fields, note: body.note, answer: action?.answer && body.answer, inputs: fitted(action, body.inputs),
          seen: record.version, ...said,
        },
        key: newKey(),
      })
      return { record, after: after as RecordView, bare: action && lacksWording(record, action) && !said.wording }
    } catch (e) {
      return { record, why: sentence(e) }
    }
  })
export const undoAll = (done: Outcome[]) =>
  inTurn(done, async ({ record, after }): Promise<Outcome> => {
    try {
      await api.post('/records/{id}/undo', { path: { id: record.id }, body: { seen: after!.version } })
      return { record }
    } catch (e) {
      return { record, after, why: sentence(e) }
    }
  })
