import type { RecordSlot } from '../../shared/slots/record'
import MatterButtons from './MatterButtons.vue'

export const slots: RecordSlot[] = [
  { at: 'tools', order: 10, view: MatterButtons, props: (c) => ({ record: c.record, steps: c.steps, next: c.main }) },
]
