import type { StepSlot } from '../../shared/slots/step'
import ProposalList from './ProposalList.vue'

export const slots: StepSlot[] = [
  {
    at: 'units', order: 10, view: ProposalList,
    props: (c) => ({ record: c.record.id, step: c.action.step, asks: ['to'], sendTo: c.sendTo }),
  },
  {
    at: 'notes', order: 10, view: ProposalList,
    props: (c) => ({ record: c.record.id, step: c.action.step, asks: c.asks?.filter((path) => path !== 'to' || !c.sendTo), onTake: c.take }),
  },
]
