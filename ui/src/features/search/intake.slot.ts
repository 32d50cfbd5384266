import type { IntakeSlot } from '../../shared/slots/intake'
import CasesPanel from './CasesPanel.vue'

export const slots: IntakeSlot[] = [
  { at: 'related', order: 10, view: CasesPanel, props: ({ intake }) => ({ cases: intake.cases.value, guides: intake.guides.value }) },
]
