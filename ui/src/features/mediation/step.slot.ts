import { later } from '../../shared/later'
import type { StepContext, StepSlot } from '../../shared/slots/step'
import type { Given } from '../../shared/step'
import { hasOpenDuty, represented } from './case'

function dialog(steps: string[], view: StepSlot['view'], also?: (c: StepContext & { given?: Given }) => unknown): StepSlot {
  return {
    at: 'dialog', order: 20, view, props: ({ action }) => ({ action }),
    when: (c) => c.record.kind === 'mediation' && (steps.includes(c.action.step) || also?.(c)),
  }
}

// Instalments without amounts are ticked off in the step's own form.
const payment = dialog(['pay_sum'], later(() => import('./PaymentDialog.vue')), ({ record, action }) =>
  action.step === 'pay' && record.settlement?.owed && (action.own_form || !hasOpenDuty(record)))
const waiver: StepSlot = {
  ...dialog(['waive', 'void_waiver'], later(() => import('./WaiverDialog.vue'))),
  props: ({ action, given }: StepContext & { given?: Given }) => ({ action, given }),
}

export const slots: StepSlot[] = [
  dialog(['accept'], later(() => import('./AcceptDialog.vue'))),
  dialog(['session'], later(() => import('./SessionDialog.vue'))),
  dialog([], later(() => import('./SignDialog.vue')), ({ record, action }) =>
    action.step === 'agree_written' && represented(record).length && record.fields.performance_kind),
  // Under older versions of the kind, the step that files any document drafts the agreement.
  dialog(['draft_agreement'], later(() => import('./AgreementDialog.vue')), ({ record, action, given }) =>
    action.step === 'file' && (record.state === 'mediating' || record.settlement?.correctable) &&
    (given?.inputs?.document ?? (record.next?.step === 'file' && 'agreement')) === 'agreement'),
  dialog(['reject', 'withdraw', 'fail', 'terminate', 'notify_end', 'send_back', 'cancel'], later(() => import('./EndingDialog.vue'))),
  dialog(['sign_correction', 'drop_correction'], later(() => import('./CorrectionDialog.vue'))),
  payment, { ...payment, at: 'phoneDialog' },
  waiver, { ...waiver, at: 'phoneDialog' },
  dialog(['follow_up', 'close', 'compile', 'archive'], later(() => import('./ClosingDialog.vue'))),
]
