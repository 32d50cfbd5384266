import { later } from '../../shared/later'
import type { RecordContext, RecordSlot } from '../../shared/slots/record'
import { useReference } from '../../shared/stores/reference'
import { useSession } from '../../shared/stores/session'
import { awaitsApproval } from './approval'

/** A settled case is offered to those who may write typical cases. */
function makesExample({ kind, record }: RecordContext) {
  const state = kind.states.find((s) => s.id === record.state)
  const writers = useReference().kind('typical_case')?.steps.find((s) => s.effect === 'create')?.roles ?? []
  return kind.family === 'mediation' && (state?.closed || state?.outcome === 'positive') && useSession().has(...writers)
}

export const slots: RecordSlot[] = [
  { at: 'notice', order: 50, view: later(() => import('./NamesNote.vue')), when: awaitsApproval },
  {
    at: 'side', order: 60, view: later(() => import('./CasesPanel.vue')),
    props: ({ kind, record }) => ({ id: record.id, type: record.type, dispute: kind.family === 'mediation' }),
  },
  {
    at: 'entry', order: 10, view: later(() => import('./AdvicePanel.vue')), when: (c) => ['consult', 'advise'].includes(c.entry!.step),
    props: ({ record, entry }) => ({ record, entry }),
  },
  {
    at: 'side', order: 50, view: later(() => import('./ReadersCard.vue')), when: (c) => c.kind.steps.some((s) => s.id === 'opened'),
    props: ({ record }) => ({ record }),
  },
  { at: 'side', order: 75, view: later(() => import('./ExampleLink.vue')), when: makesExample, props: (c) => ({ id: c.record.id }) },
]
