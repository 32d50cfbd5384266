import UnitButtons from '../../forms/UnitButtons.vue'
import type { IntakeSlot } from '../../shared/slots/intake'
import DraftAdvice from './DraftAdvice.vue'

export const slots: IntakeSlot[] = [
  {
    at: 'units', order: 10, view: UnitButtons,
    props: ({ intake, noUnits }) => ({
      registers: true, emergency: intake.suggestions.presumed.value,
      units: (!intake.accusing.value && intake.suggestions.advice.value?.units) || [], empty: noUnits, onPick: intake.saving.save,
    }),
  },
  { at: 'related', order: 5, view: DraftAdvice, props: ({ intake, href }) => ({ intake, href }) },
]
