import type { IntakeSlot } from '../../shared/slots/intake'
import DraftProposal from './DraftProposal.vue'
import { slots as phoneSlots } from './phoneintake.slot'

export const slots: IntakeSlot[] = [
  ...phoneSlots,
  {
    at: 'notes', order: 30, view: DraftProposal,
    props: ({ intake }) => ({ kind: intake.kind.value, values: intake.values.value, onTake: intake.set }),
  },
]
