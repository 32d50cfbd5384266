// Which kinds of matter this person may register, and by which steps.
import { useReference } from '../stores/reference'
import { useSession } from '../stores/session'
import type { Kind } from '../types'

const families = ['event', 'mediation', 'petition', 'notice']

/** createStep is the step by which this person may begin a kind. The desk does not report to itself: it registers and accepts. */
export function createStep(kind: Kind) {
  const session = useSession()
  const steps = kind.steps.filter((s) => s.effect === 'create' && s.id !== 'import' && session.acts(...s.roles))
  return (session.acts('duty_officer', 'county_officer') && steps.find((s) => s.id === 'register')) || steps[0]
}
/** dispatchStep is the step by which this person can send a new matter to a unit at once, with nothing more to fill in. */
export function dispatchStep(kind: Kind) {
  const step = kind.steps.find((s) => s.id === 'dispatch' && s.holder === 'to' && s.from?.includes(createStep(kind)?.to ?? ''))
  const asks = step?.note === 'required' || [...(step?.fields ?? []), ...(step?.inputs ?? [])].some((f) => f.required)
  return step && !asks && useSession().acts(...step.roles) ? step : undefined
}
const added = (k: Kind) => Number(k.id.includes('/'))
/** everyday are the kinds that come before the others, beginning with the one of this person's role. */
export function everyday(): string[] {
  const { has } = useSession()
  const own = has('duty_officer') ? [] : has('mediator', 'justice_officer') ? ['mediation'] : has('petition_officer') ? ['petition'] : []
  return [...new Set([...own, 'event', 'mediation', 'petition', 'hazard'])]
}
const rank = (k: Kind) => [...everyday(), k.id].indexOf(k.id)
/** creatable are the kinds that this person may begin: the everyday ones first, and last
 *  what a tenant added itself. */
export const creatable = () =>
  (useReference().catalogue?.kinds ?? [])
    .filter((k) => families.includes(k.family) && createStep(k))
    .sort((a, b) => added(a) - added(b) || rank(a) - rank(b))

/** usualKind is what this person files most, of the kinds that every tenant has. */
export function usualKind(): string {
  const { filed } = useReference()
  const times = (k: Kind) => filed.filter((id) => id === k.id).length
  return creatable().filter((k) => !added(k)).sort((a, b) => times(b) - times(a))[0]?.id ?? creatable()[0]?.id ?? 'event'
}
