import type { StepSlot } from '../../shared/slots/step'
import ProposalList from './ProposalList.vue'

export const slots: StepSlot[] = [
  {
    at: 'units', order: 10, view: ProposalList,
    props: (c) => ({ record: c.record.id, step: c.action.step, asks: ['to'], sendTo: c.sendTo }),
  },
  {
    at: 'notes', order: 10, view: ProposalList,
    props: (c) => ({
      record: c.record.id, step: c.action.step, onTake: c.take,
      // What suits a call says nothing of the demand that is split from it.
      asks: c.action.step === 'split' ? [] : c.asks?.filter((path) => path !== 'to' || !c.sendTo),
    }),
  },
]
