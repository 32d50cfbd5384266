import type { IntakeSlot } from '../../shared/slots/intake'
import PlanPanel from './PlanPanel.vue'

export const slots: IntakeSlot[] = [
  { at: 'notes', order: 10, view: PlanPanel, when: (c) => c.intake.kind.value?.id === 'incident', props: ({ intake }) => ({ intake }) },
]
