// Which fields the form for a new matter shows, in which order, which of them are required, and their defaults.
import { computed, ref, watch, type Ref } from 'vue'
import { accusedField, fits, unanswered } from '../accuse'
import { conditional, wanted } from '../gates'
import { date, say, t } from '../i18n'
import { now } from '../live'
import { defaults } from '../stores/reference'
import type { Field } from '../types'
import { withoutEmpty, type Form, type Values } from './form'

export interface Layout {
  /** The fields in their order, including those whose place is only kept. */
  placed: Readonly<Ref<Field[]>>
  /** The placed fields that are visible. */
  shown: Readonly<Ref<Field[]>>
  showAll: Ref<boolean>
  required: (field: Field) => boolean
  /** An error for each required field that is empty. It is known without asking the box. */
  missing: () => Record<string, string>
  /** The defaults of the fields that every matter of the kind has. */
  initialValues: () => Values
  reset: () => void
}

// What a desk needs at once comes first; everything else can follow. The kinds list their fields in another order.
const first = [
  'title', 'reporter_phone', 'reporter_name', 'plan', 'level', 'village', 'type', 'urgency', 'place', 'source', 'respondent',
  'content', 'people', 'parties', 'petitioners', 'committee', 'assigned', 'facts', 'claims', 'expected', 'tasks',
]
const outcomes = [
  'left_to', 'people_to', 'matters_to', 'solved', 'result', 'method', 'rating', 'rating_text', 'outcome', 'done_at', 'signed',
  'followed', 'receipt', 'made_from', 'external_due', 'informed', 'advice', 'reported_households',
]
/** The fields of a petition that follow from its later steps. */
const ofProcedure = /^(level|close_reason|served_on|implemented|(re)?review_.*)$/
const mandate = 'mandate_on'
/** asked leaves out what nobody knows yet, in groups too. An event's topic stands beside the form. */
const asked = (fields: Field[]): Field[] =>
  fields
    .filter((f) => f.type !== 'point' && f.table !== 'event_topic' && !outcomes.includes(f.key))
    .map((f) => (f.fields ? { ...f, fields: asked(f.fields) } : f))

export function useLayout({ kindID, kind, step, values, errors, accusing }: Form): Layout {
  const showAll = ref(false)
  // Who is accused is asked beside what makes the matter an accusation.
  const beside = (key: string) => accusing.value && [accusedField, 'assigned'].includes(key)
  const fields = computed(() => asked(kind.value?.fields ?? []).filter((f) => kindID.value !== 'petition' || !ofProcedure.test(f.key)))
  const sometimes = computed(() => conditional(kind.value, step.value))
  const byProxy = computed(() => kindID.value === 'petition' && (values.value.channel === 'proxy' || !!values.value.proxy_point))
  const gated = computed(() => [...wanted(kind.value, step.value, (path) => values.value[path]), ...(byProxy.value ? [mandate] : [])])
  // A proxy takes the mandate together with the petition.
  watch(byProxy, (is) => {
    if (is) values.value[mandate] ??= date(now())
    else delete values.value[mandate]
  })
  const required = (f: Field) => f.required || f.key === accusedField || gated.value.includes(f.key)
  /** told: something was filled in there or is wrong there, so it stays in sight. */
  const told = (f: Field) =>
    [...Object.keys(withoutEmpty(values.value)), ...Object.keys(errors.value)]
      .some((path) => path.split('/')[0] === f.key && (!f.default || values.value[path] !== f.default))
  const place = (f: Field) => [...first, f.key].indexOf(f.key)
  const wants = (f: Field) => showAll.value || required(f) || beside(f.key) || told(f)
  // No field is inserted before a typing hand. A field that a usual answer calls for has a place kept for it,
  // and any other comes last, in the order of its appearance, and stays.
  const fixed = computed(() => {
    const always = wanted(kind.value, step.value, () => undefined)
    const counts = (f: Field) => f.key === 'people_count' && kind.value?.family === 'petition' // A crowd names one representative.
    const atOnce = (f: Field) =>
      f.required || [...always, ...first, 'channel'].includes(f.key) || f.type === 'ref' || counts(f)
    return fields.value.filter(fits(kind.value, {})).filter(atOnce).sort((a, b) => place(a) - place(b))
  })
  const reserved = computed(() => fields.value.filter((f) => f.default && sometimes.value.has(f.key) && !fixed.value.includes(f)))
  const appeared = ref<string[]>([])
  const others = computed(() => fields.value.filter((f) => !fixed.value.includes(f) && !reserved.value.includes(f)))
  watch(() => others.value.filter(wants).map((f) => f.key), (keys) => { appeared.value = [...new Set([...appeared.value, ...keys])] })
  watch(showAll, (on) => { if (!on) appeared.value = others.value.filter(wants).map((f) => f.key) })
  const placed = computed(() => {
    const at = [...fixed.value.map((f) => f.type), 'group'].indexOf('group')
    const late = appeared.value.flatMap((key) => others.value.filter((f) => f.key === key)).filter(fits(kind.value, values.value))
    return [...fixed.value.slice(0, at), ...reserved.value, ...fixed.value.slice(at), ...late]
  })
  const shown = computed(() => placed.value.filter((f) => !reserved.value.includes(f) || wants(f)))
  // What is wanted in some cases alone has its usual value in these alone.
  watch(gated, (now, before) => {
    for (const f of fields.value.filter((x) => x.default && sometimes.value.has(x.key))) {
      if (now.includes(f.key)) values.value[f.key] ??= f.default
      else if (before.includes(f.key) && values.value[f.key] === f.default) delete values.value[f.key]
    }
  })

  const missing = () => Object.fromEntries(shown.value
    .filter((f) =>
      f.key === accusedField
        ? unanswered(kind.value, values.value)
        : required(f) && !['group', 'bool'].includes(f.type) && !(f.key in withoutEmpty(values.value)),
    )
    .map((f) => [f.key, f.key === accusedField ? t('accuse.ask') : t('form.required', { what: say(f.title) })]))
  const initialValues = () => defaults((kind.value?.fields ?? []).filter((f) => f.type !== 'group' && !sometimes.value.has(f.key)))
  const reset = () => { appeared.value = [] }
  return { placed, shown, showAll, required, missing, initialValues, reset }
}
