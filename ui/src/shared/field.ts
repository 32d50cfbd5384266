// One field of a form, whatever controls draw it: its value as it is kept,
// and as people type it. What is typed counts at once.
import { computed, ref } from 'vue'
import { accusedField, useAccused } from './accuse'
import { listed, peopleCount, type GroupProps } from './group'
import { t } from './i18n'
import { matches, type Choice } from './choices'
import { useReference } from './stores/reference'
import { useSession } from './stores/session'
import { isRead, read, written } from './typed'
import type { Organisation, Value } from './types'

export interface FieldProps extends GroupProps {
  /** A short remark beside the label, such as where a value came from. */
  aside?: string
  /** The values to which the box has narrowed the choices. */
  only?: Set<unknown>
}

/** meant is what typed letters mean in a list: the one that they fit, or the
 *  letters, which the box will not know. */
export function meant(choices: Choice[], typed: string): string {
  const fit = choices.filter((c) => matches(c, typed))
  const exact = fit.filter((c) => c.text === typed.trim() || c.initials === typed.trim().toLowerCase())
  return [fit, exact].find((list) => list.length === 1)?.[0].value ?? typed.trim()
}

const unitLevels = ['station', 'committee', 'village', 'grid']
const placeLevels = ['village', 'grid']
/** Puts what belongs to this township first: its villages where a place is asked for, and otherwise its units. */
export function ownFirst(choices: Choice[], organisations: Organisation[], home: string | undefined, key: string): Choice[] {
  const byCode = new Map(organisations.map((o) => [o.code, o]))
  const levels = placeLevels.includes(key) ? [key] : unitLevels
  function rank({ value }: Choice) {
    let above = byCode.get(value)
    while (above && above.code !== home) above = byCode.get(above.parent ?? '')
    const level = levels.indexOf(byCode.get(value)?.level ?? '')
    return !above ? levels.length + 1 : level < 0 ? levels.length : level
  }
  return choices.map((choice) => ({ choice, rank: rank(choice) })).sort((a, b) => a.rank - b.rank).map((x) => x.choice)
}

/** Returns the codes that stand in a field although its table does not offer them. They are retired, or come from a later release. */
function unlisted(choices: Choice[], standing: Value | undefined): Choice[] {
  const codes = [standing?.v].flat().filter((code): code is string => typeof code === 'string' && code !== '')
  const label = codes.length === 1 ? standing?.text : undefined
  return codes.filter((code) => !choices.some((c) => c.value === code)).map((code) => ({ value: code, text: label || code }))
}

/** The urgency of what came through 网络问政. It sets that source's deadlines, and nobody chooses it. */
export const onlineUrgency = 'online'

export function useField(props: FieldProps, change: (path: string, value: unknown) => void) {
  const reference = useReference()
  const offered = useAccused(props.field, () => reference.organisations, () => reference.people)
  const choices = computed(() => {
    const { type, table, key } = props.field
    const all = offered(reference.choices(props.field)).filter((c) => props.only?.has(c.value) ?? true)
    if (table && table !== 'accounts') all.push(...unlisted(reference.choices(props.field), props.standing?.[props.path]))
    if (table === 'urgency' && props.standing?.[props.path]?.v !== onlineUrgency) return all.filter((c) => c.value !== onlineUrgency)
    return type === 'org' || type === 'orgs' ? ownFirst(all, reference.organisations, useSession().session?.box.organisation, key) : all
  })
  const typing = ref(false) // or choosing, until the field is left
  // '' is a value of its own: it clears what stands.
  function set(v: unknown) {
    typing.value = true
    change(props.path, v ?? '')
  }
  const value = computed({ get: () => props.values[props.path] as never, set })

  /** words are those of the one who is typing. */
  const words = ref('')
  const text = computed({
    get: () => {
      const same = typing.value && read(props.field.type, words.value) === (value.value ?? '')
      return same ? words.value : written(props.field.type, value.value)
    },
    set: (s: string) => {
      words.value = s
      set(read(props.field.type, s))
    },
  })
  const enter = () => { words.value = '' }
  const leave = () => { typing.value = false }

  /** unclear says of what somebody typed and left that it cannot be read. */
  const list = (v: unknown) => ([] as unknown[]).concat(v ?? []).filter((x) => x !== '')
  const unclear = computed(() => {
    if (typing.value) return ''
    const { type, max, mask } = props.field
    // Nothing that is pasted is cut: an end that is missing is seen by nobody.
    const length = (type === 'text' || type === 'label') && [...String(value.value ?? '')].length
    if (length && max && length > max && mask !== 'idcard' && mask !== 'phone') return t('form.tooLong', { n: length, max })
    if (!isRead(type, value.value))
      return t(type === 'date' ? 'form.noDate' : type === 'time' ? 'form.noTime' : 'form.noNumber', { text: value.value })
    const known = [...list(props.standing?.[props.path]?.v), ...choices.value.map((c) => c.value)]
    const strange = choices.value.length ? list(value.value).find((v) => !known.includes(v)) : undefined
    if (strange === undefined) return ''
    return t('form.unlisted', { text: reference.choices(props.field).find((c) => c.value === strange)?.text ?? String(strange) })
  })
  return {
    id: computed(() => `f-${props.path.replace(/\//g, '-')}`),
    type: computed(() => (props.field.key === accusedField ? 'codes' : props.field.type)),
    choices,
    /** hint shows the masked value that stands and is kept, or what counts while
     *  nobody types a number. */
    hint: computed(() => {
      const v = props.standing?.[props.path]
      const n = props.path === peopleCount ? listed(props.values, props.standing) : 0
      if (n) return t('form.listed', { n })
      return v?.masked ? t('form.standing', { text: v.text ?? String(v.v ?? '') }) : undefined
    }),
    problem: computed(() => props.errors[props.path] || unclear.value),
    set, value, text, typing, enter, leave,
  }
}

/** inSight brings a list that opens below the edge of a phone's screen into view. */
export const inSight = (list: unknown) => { (list as HTMLElement | null)?.scrollIntoView?.({ block: 'nearest' }) }
