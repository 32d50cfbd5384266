import type { IntakeSlot } from '../../shared/slots/intake'
import CasesList from './CasesList.vue'

export const slots: IntakeSlot[] = [
  {
    at: 'related', order: 10, view: CasesList,
    props({ intake }) {
      const { cases, guides } = intake.suggestions.hints.value
      return { cases, guides }
    },
  },
]
