import { defineComponent, watch, type PropType } from 'vue'
import type { Intake } from '../../shared/intake/useIntake'
import type { IntakeSlot } from '../../shared/slots/intake'
import { caller } from './caller'

/** Fills in the number of the call that opened the form, and draws nothing. */
const CallerNumber = defineComponent({
  props: { intake: { type: Object as PropType<Intake>, required: true } },
  setup(props) {
    watch(caller, (phone) => {
      if (phone === undefined) return
      props.intake.set('reporter_phone', phone)
      props.intake.set('source', 'phone')
      caller.value = undefined
    }, { immediate: true, flush: 'post' })
    return () => null
  },
})

export const slots: IntakeSlot[] = [
  { at: 'notes', order: 0, view: CallerNumber, when: (c) => c.intake.kind.value?.id === 'event', props: ({ intake }) => ({ intake }) },
]
