// What a unit reads in place of a report, in any form that sends it. The text follows the box's proposal until somebody edits it.
import { computed, ref, shallowRef, type Ref } from 'vue'
import type { Action, RecordView } from './types'

export type Offer = NonNullable<RecordView['wording']>
export type Wording = ReturnType<typeof useWording>
/** A press that waits until somebody has looked at the text. `unit` names its receiver. */
export interface Held {
  resume?: () => unknown
  unit?: string
}

export const proposalOf = (offer?: Offer) => offer?.text || offer?.draft || ''
const squeezed = (text: string) => text.replace(/\s/g, '')

/** The proposal for a step, if it takes one. Only a unit that is to work on the matter can get the contact. */
export function offerFor({ wording }: RecordView, action: Action): Offer | undefined {
  const works = action.holder === 'to' || action.effect === 'assist'
  return wording?.steps.includes(action.step) ? { ...wording, contact: wording.contact && works } : undefined
}

/** Whether a step would bring a unit a text that nobody has confirmed. Only a form may do that. */
export function lacksWording(record: RecordView, action: Action) {
  const offer = offerFor(record, action)
  return !!(offer?.missing || offer?.concerns?.length)
}

/** `units` gives the receivers that the form has chosen. */
export function useWording(offer: Readonly<Ref<Offer | undefined>>, units: () => string[] = () => []) {
  const edited = ref<string>()
  const editedFrom = shallowRef<Offer>()
  /** The proposal from which the text comes. */
  const source = computed(() => (edited.value !== undefined && editedFrom.value) || offer.value)
  const held = shallowRef<Held>()
  const text = computed({
    get: () => edited.value ?? proposalOf(offer.value),
    set(value) {
      editedFrom.value = source.value
      edited.value = value === proposalOf(offer.value) ? undefined : value
      held.value = undefined
    },
  })
  const concerns = computed(() => source.value?.concerns ?? [])
  /** The report has changed since the text was edited. */
  const behind = computed(() => proposalOf(source.value) !== proposalOf(offer.value))
  const agreedTo = ref<string>()
  const agreed = computed(() => agreedTo.value === text.value)
  /** The text needs an edit or a yes. */
  const doubtful = computed(() =>
    concerns.value.length > 0 && !agreed.value && squeezed(text.value) === squeezed(proposalOf(source.value)))

  /** agree says yes to the text as it stands, and lets a held press go on. */
  function agree() {
    const press = held.value
    if (!press && !doubtful.value) return
    agreedTo.value = text.value
    held.value = undefined
    void press?.resume?.()
  }
  /** holds reports whether a press has to wait for a yes, and keeps it until then. */
  function holds(press: Held, unseen = false) {
    held.value = doubtful.value || unseen ? press : undefined
    return !!held.value
  }

  const contact = ref(false)
  const mayContact = (to = units()) => !!offer.value?.contact && !to.some((unit) => offer.value!.no_contact?.includes(unit))
  const givesContact = (to = units()) => (contact.value && mayContact(to)) || undefined

  function reset() {
    edited.value = agreedTo.value = held.value = undefined
    contact.value = false
  }
  return { offer, edited, text, concerns, behind, agreed, doubtful, held, agree, holds, contact, mayContact, givesContact, reset }
}

/** The receivers among the inputs of a step. */
export const receiversOf = (inputs: Record<string, unknown>) => [inputs.to ?? [], inputs.targets ?? []].flat() as string[]

/** The wording in the form of a step. */
export function useStepWording(record: RecordView, action: Action, inputs: () => Record<string, unknown>) {
  const rewords = action.step === 'reword'
  const offer = shallowRef(offerFor(record, action))
  const wording = useWording(offer, () => receiversOf(inputs()))
  /** A wording that stands and is left alone is not sent again. */
  const isNew = () => !!offer.value && (rewords || !!offer.value.missing || wording.text.value !== offer.value.text)
  return {
    ...wording,
    /** Takes the proposal for what the matter has become, since a wording also stands for what was added meanwhile. */
    follow: (now: RecordView) => { offer.value &&= offerFor(now, action) ?? offer.value },
    isEmpty: () => isNew() && !wording.text.value.trim(),
    said: () => ({ wording: isNew() ? wording.text.value : undefined, contact: wording.givesContact() }),
  }
}
