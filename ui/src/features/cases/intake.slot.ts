import type { IntakeSlot } from '../../shared/slots/intake'
import CasesList from './CasesList.vue'

export const slots: IntakeSlot[] = [
  { at: 'related', order: 10, view: CasesList, props: ({ intake }) => ({ cases: intake.cases.value, guides: intake.guides.value }) },
]
