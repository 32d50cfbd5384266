// The form for a new matter, on the console and the phone. It connects the layout, the drafts, the suggestions, the wording
// and the saving.
import { computed, ref, watch, type Ref } from 'vue'
import { accusedField, keepAway } from '../accuse'
import { useReference } from '../stores/reference'
import { useSession } from '../stores/session'
import type { Kind } from '../types'
import { useDrafts, type Drafts } from './drafts'
import { useForm, type Form, type Values } from './form'
import { creatable } from './kinds'
import { useLayout, type Layout } from './layout'
import { useSaving, type Carried, type Saved, type Saving } from './saving'
import { useSuggestions, type Suggestions } from './suggestions'
import { useCallWording, type CallWording } from './wording'

export interface Intake extends Form {
  /** The kinds that this person may register. */
  kinds: Readonly<Ref<Kind[]>>
  layout: Layout
  drafts: Drafts
  suggestions: Suggestions
  wording: CallWording
  saving: Saving
  /** The unit that was chosen from the whole list. */
  unit: Ref<string | undefined>
  /** Changes a field on a person's behalf. */
  set: (path: string, value: unknown) => void
  /** Sets the restriction that is suggested. */
  acceptProtection: () => void
  /** Starts the form for the next matter. */
  startNew: () => void
}

/** What a person's work implies: most that they report is in their village, and a mediator takes on cases of their committee. */
function valuesOfPerson(kind: Kind | undefined): Values {
  const reference = useReference()
  const { session } = useSession()
  const place = (code?: string) => reference.organisations.find((o) => o.code === code)
  const office = place(session?.grants[0]?.organisation)
  let village = office
  while (village && village.level !== 'village') village = place(village.parent)
  const panel = office?.level === 'committee' ? { committee: office.code, assigned: [session!.user.id] } : {}
  const known = { ...(village && { village: village.code }), ...(kind?.family === 'mediation' && panel) }
  return Object.fromEntries(Object.entries(known).filter(([key]) => kind?.fields.some((f) => f.key === key)))
}

export function useIntake(kindID: Ref<string>, changeKind: (id: string) => void, saved: Saved, carried?: Carried): Intake {
  const reference = useReference()
  const form = useForm(kindID)
  const { kind, values, errors } = form
  keepAway(() => values.value[accusedField])
  const layout = useLayout(form)
  const drafts = useDrafts(form, changeKind, afterRestore)
  const suggestions = useSuggestions(form, { maybeSaved: (): boolean => saving.maybeSaved(), onCallerFilled: drafts.save })
  const unit = ref<string>()
  const wording = useCallWording(form, unit)
  const saving = useSaving(form, { layout, drafts, suggestions, wording, saved, carried })

  /** begin takes over what was typed for another kind and is asked here too. */
  function begin(_: string, before?: string) {
    const old = reference.kind(before ?? '')?.fields ?? []
    const same = (kind.value?.fields ?? [])
      .filter((f) => old.some((o) => o.key === f.key && o.type === f.type && o.table === f.table))
      .map((f) => f.key)
    const typed = Object.entries(values.value).filter(([path]) => same.includes(path.split('/')[0]) && !suggestions.isFilledIn(path))
    values.value = { ...layout.initialValues(), ...valuesOfPerson(kind.value), ...Object.fromEntries(typed) }
    errors.value = {}
    saving.problem.value = ''
    unit.value = undefined
    suggestions.reset()
    wording.reset()
    layout.reset()
  }
  watch(kindID, begin, { immediate: true })

  function set(path: string, value: unknown) {
    const before = values.value[path]
    const next = { ...values.value, [path]: value }
    if (value === undefined) delete next[path]
    values.value = next
    delete errors.value[path]
    wording.held.value = undefined
    suggestions.edited(path, before)
    drafts.saveEdit()
    suggestions.request()
  }
  function acceptProtection() {
    const protection = suggestions.protection.value
    if (protection) set(protection.path, protection.value)
  }
  function afterRestore() {
    wording.reset()
    suggestions.forgetEdits()
    suggestions.request()
    saving.assumeSent() // The page may have died while the draft was being saved as a matter.
  }
  function startNew() {
    drafts.startNew()
    saving.reset()
    begin(kindID.value)
  }
  return { ...form, kinds: computed(creatable), layout, drafts, suggestions, wording, saving, unit, set, acceptProtection, startNew }
}
