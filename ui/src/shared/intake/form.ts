// The state of the form for a new matter, on which its layout, drafts, suggestions and saving all work.
import { computed, ref, type Ref } from 'vue'
import { accuses } from '../accuse'
import { useReference } from '../stores/reference'
import type { Kind } from '../types'
import { createStep } from './kinds'

export type Values = Record<string, unknown>
export interface Form {
  kindID: Ref<string>
  kind: Readonly<Ref<Kind | undefined>>
  /** The step that will create the matter. */
  step: Readonly<Ref<Kind['steps'][number] | undefined>>
  values: Ref<Values>
  errors: Ref<Record<string, string>>
  /** The matter is being saved. */
  busy: Ref<boolean>
  /** The matter is an accusation, so the form says to whom it goes. */
  accusing: Readonly<Ref<boolean>>
}

export const withoutEmpty = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([, v]) => v !== '' && v !== undefined && v !== null))

export function useForm(kindID: Ref<string>): Form {
  const reference = useReference()
  const kind = computed(() => reference.kind(kindID.value))
  const step = computed(() => kind.value && createStep(kind.value))
  const values = ref<Values>({})
  const accusing = computed(() => accuses(kind.value, values.value))
  return { kindID, kind, step, values, errors: ref({}), busy: ref(false), accusing }
}
