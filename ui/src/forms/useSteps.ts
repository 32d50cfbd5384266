// Takes the steps of a loaded matter: with one click and an undo where nothing is required, and otherwise through the step's form.
import { ref, shallowRef, watch, type Ref } from 'vue'
import { valuesOf } from '../shared/accuse'
import { api, ApiError } from '../shared/api'
import { stepParcel, type Deliver } from '../shared/deliver'
import { answerOf } from '../shared/outward'
import type { Given } from '../shared/step'
import { useReference } from '../shared/stores/reference'
import type { Action, RecordView } from '../shared/types'
import { lacksWording } from '../shared/wording'
import { announce, announceFailure, announceStep, dismissNotice, notice } from './notice'
import { canUndo, isOneClick } from './oneclick'
import { shortcutOf, type Shortcut } from './shortcuts'
import { t } from './words'

/** The matter after the step, or nothing if the step was cancelled or failed. */
type Outcome = Promise<RecordView | undefined>
export type Steps = ReturnType<typeof useSteps>

/** Whether the box proposes to restrict the matter, which only the step's form can show. */
async function needsProtection(record: RecordView, action: Action): Promise<boolean> {
  if (record.restricted || !action.fields?.some((f) => ['restricted', 'class'].includes(f.key))) return false
  const fields = valuesOf(Object.fromEntries(Object.entries(record.fields).filter(([, v]) => !v.masked && !v.hidden)))
  // Without an answer the form opens, and asks again.
  return api.post('/similar', { body: { kind: record.kind, id: record.id, fields } }).then((s) => !!s.protect, () => true)
}

/** `done` gets the matter after each step. A phone passes `deliver`, so that steps go through its outbox. */
export function useSteps(record: Readonly<Ref<RecordView | null | undefined>>, done: (after: RecordView) => void, deliver?: Deliver) {
  /** The step whose form is open. */
  const form = shallowRef<{ action: Action; given?: Given; settle: (after?: RecordView) => void }>()
  const busy = ref(false)

  function direct(action: Action, given?: Given): boolean {
    const kind = record.value && useReference().kind(record.value.kind)
    if (!kind || given?.review?.length || Object.keys(given?.values ?? {}).length) return false
    if (lacksWording(record.value!, action)) return false
    const shortcut = shortcutOf(record.value!, action)
    const answers = answerOf(record.value!, action, given?.first)
    // Only the console shows the answer beside the button that confirms.
    if (shortcut.confirms) return !(answers && deliver) && action.allowed && canUndo(kind, record.value!, action)
    if (answers) return false
    if (shortcut.asks && !deliver) return false
    return isOneClick(kind, record.value!, action, given?.inputs)
  }
  function close() {
    form.value?.settle()
    form.value = undefined
  }
  /** Opens the step's form, also where nothing is required. */
  function open(action: Action, given?: Given): Outcome {
    close()
    const { known, omits, inputs } = record.value ? shortcutOf(record.value, action) : ({} as Shortcut)
    const asked = omits ? { ...action, fields: action.fields?.filter((f) => !omits.includes(f.key)) } : action
    const begun = { ...given, values: { ...known, ...given?.values }, inputs: { ...inputs, ...given?.inputs } }
    return new Promise((settle) => { form.value = { action: asked, given: begun, settle } })
  }
  function taken(action: Action, after: RecordView, waits: boolean) {
    const text = action.holder === 'to' ? t('sentTo', { unit: after.holder_name }) : t('taken', { what: action.title })
    if (waits) announce(t('waiting', { what: action.title }), after)
    else announceStep(after, text, ['to', 'sender'].includes(action.holder ?? ''))
    done(after)
    return after
  }
  /** Called by the form when its step was taken. A form on a phone gives back the unchanged matter while the step waits.
   *  One that did more than its step says what in `title`. */
  function finish(after: RecordView, waits = false, title?: string) {
    const { action, settle } = form.value!
    form.value = undefined
    settle(taken({ ...action, title: title ?? action.title }, after, waits))
  }

  async function take(action: Action, given?: Given): Outcome {
    if (!record.value || busy.value) return
    let before = record.value
    let first = given?.first
    let firstTaken = ''
    const rest = () => ({ ...given, first })
    busy.value = true
    try {
      const asks = async (a: Action, g?: Given) => !direct(a, g) || (await needsProtection(before, a))
      if (first && (await asks({ ...first, answer: undefined }))) { // Its text stands in the form of the second step.
        const after = await open(first)
        if (!after) return
        before = after
        firstTaken = first.title
        first = undefined
      }
      if (await asks(action, given)) return open(action, rest())
      if (first) {
        const path = { id: before.id, step: first.step }
        before = (await api.post('/records/{id}/steps/{step}', { path, body: { seen: before.version } })) as RecordView
        firstTaken = first.title
        first = undefined
        done(before)
      }
      const fields = shortcutOf(before, action).confirms
      const answer = fields && answerOf(before, action)?.text
      // A step that waits in a phone's outbox must not fail because the desk corrected something meanwhile.
      const body = { seen: deliver ? undefined : before.version, inputs: given?.inputs, fields, answer }
      const after = (await (deliver
        ? deliver({ ...stepParcel(before, action), body })
        : api.post('/records/{id}/steps/{step}', { path: { id: before.id, step: action.step }, body }))) as RecordView | undefined
      return taken(action, after ?? before, !after)
    } catch (e) {
      // The box wants something that the form asks for.
      const asked = (path: string) => action.fields?.some((f) => f.key === path.split('/')[0])
      if (e instanceof ApiError && e.problem.errors?.some((f) => asked(f.field))) return open(action, rest())
      announceFailure(e, before, firstTaken && t('onlyFirst', { first: firstTaken, what: action.title }))
    } finally {
      busy.value = false
    }
  }

  // The notice follows the box: a reloaded page offers the undo again, and none is offered once somebody has built on the step.
  watch([() => record.value?.id, () => record.value?.undo?.until], ([id, until], [idBefore]) => {
    if (id !== idBefore) close()
    if (until && !notice.value) announceStep(record.value!, t('taken', { what: record.value!.undo!.title }))
    else if (!until && notice.value?.undo && notice.value.matter?.id === id) dismissNotice()
  }, { immediate: true, flush: 'sync' })

  return { record, form, busy, direct, take, open, close, finish }
}
