// What the form of a second agreement begins with: the sums that are still owed, and none of the old dates.
import { factsPath } from './agreement'
import { yuan } from './case'
import type { CaseForm } from './form'
import { roles, useParties } from './parties'
import { chinese } from './words'

export function proposeRest(form: CaseForm) {
  const { record, step, value } = form
  const earlier = record.settlement
  if (!earlier?.agreements?.length || record.state !== 'mediating' || record.next?.step === 'agree_written') return
  const untouched = (path: string) => step.values.value[path] === record.fields[path]?.v
  const plan = Object.keys(record.fields).filter((path) => path.startsWith('instalments/'))
  if (record.fields.perform_by && [...plan, 'perform_by'].every(untouched)) {
    for (const path of plan) step.set(path, undefined)
    step.set('perform_by', '')
  }
  if (!earlier.owed || !earlier.paid || value('agreed_amount') !== earlier.total) return
  step.set('agreed_amount', earlier.owed)
  step.set(factsPath, String(value(factsPath) ?? value('facts') ?? '') + chinese.paidSoFar(yuan(earlier.paid), yuan(earlier.owed)))

  // A payment lowers the sum of the party whom it names. The mediator shares out one that names nobody.
  const { side, total, of, set } = useParties(form)
  const payments = (earlier.payments ?? []).filter((p) => !p.earlier)
  for (const parties of roles.map(side).filter((some) => total(some) === earlier.total)) {
    const sharing = parties.filter((n) => total([n]))
    for (const n of sharing) {
      const name = of(n, 'name')
      if (sharing.some((other) => other !== n && of(other, 'name') === name)) continue
      const own = payments.filter((p) => sharing.length === 1 || (name && (p.payee === name || p.payer === name)))
      set(n, { amount: Math.max(0, own.reduce((rest, p) => rest - p.amount, total([n]))) })
    }
  }
}
