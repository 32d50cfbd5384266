import type { IntakeSlot } from '../../shared/slots/intake'
import DraftTopic from './DraftTopic.vue'

export const slots: IntakeSlot[] = [
  { at: 'notes', order: 1, view: DraftTopic, when: ({ intake }) => intake.kind.value?.id === 'event', props: ({ intake }) => ({ intake }) },
]
