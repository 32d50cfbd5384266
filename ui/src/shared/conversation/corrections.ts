// Which values of a record the reader may correct or add. The page provides this, and each value that it shows asks.
import { computed, inject, provide, type InjectionKey, type Ref } from 'vue'
import { fits, valuesOf } from '../accuse'
import type { Action, Field, Kind, RecordView } from '../types'

/** A register entry or a notice is read for its values, and a matter for its history. */
export const isMatterKind = (kind?: Kind) => ['event', 'mediation', 'petition'].includes(kind?.family ?? '')

const keptByBox = ['receipt', 'followed']
const ofOutcome = ['method', 'solved', 'informed', 'rating', 'rating_text']
export const keyOf = (path: string) => path.split('/')[0]

export const correctable = (kind: Kind, record: RecordView, amend: Action): Field[] =>
  kind.fields.filter((f) => f.type !== 'point' && !keptByBox.includes(f.key) && !amend.locked?.includes(f.key))
    .filter((f) => f.table !== 'event_topic') // It has a step of its own.
    .filter(fits(kind, valuesOf(record.fields)))

/** The empty ones among the fields. While a matter is open, its outcome and what a later step requires are left to the steps. */
export function addable(kind: Kind, record: RecordView, fields: Field[]): Field[] {
  const filled = Object.keys(record.fields).map(keyOf)
  const index = (state?: string) => kind.states.findIndex((s) => s.id === state)
  const ahead = record.closed ? [] : kind.steps.filter((s) => s.effect !== 'create' && index(s.to) > index(record.state))
  const later = ahead.flatMap((s) => s.fields ?? []).filter((f) => f.required).map((f) => f.key)
  return fields.filter((f) => !filled.includes(f.key) && !later.includes(f.key) && (record.closed || !ofOutcome.includes(f.key)))
}

type OpenForm = (action: Action, given: { corrects: string }) => unknown

function corrections(kind: Ref<Kind | undefined>, record: Ref<RecordView | null>, open: OpenForm) {
  const amend = computed(() => record.value?.actions.find((a) => a.effect === 'amend' && a.allowed))
  const fields = computed(() => (amend.value && kind.value ? correctable(kind.value, record.value!, amend.value) : []))
  return {
    empty: computed(() => (fields.value.length ? addable(kind.value!, record.value!, fields.value) : [])),
    /** The field that a click on a value corrects. A value from the history must still be the present one. */
    fieldOf(path: string, shown?: unknown) {
      const value = record.value?.fields[path]
      const present = value && !value.hidden && (shown === undefined || shown === value.v)
      return present ? fields.value.find((f) => f.key === keyOf(path)) : undefined
    },
    correct: (field: Field) => void open(amend.value!, { corrects: field.key }),
  }
}

const key: InjectionKey<ReturnType<typeof corrections>> = Symbol('corrections')
export function provideCorrections(...page: Parameters<typeof corrections>) {
  const provided = corrections(...page)
  provide(key, provided)
  return provided
}
export const useCorrections = () => inject(key, undefined)
