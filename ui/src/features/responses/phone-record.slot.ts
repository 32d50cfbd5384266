import type { RecordSlot } from '../../shared/slots/record'
import PhoneIncident from './PhoneIncident.vue'
import SceneBox from './SceneBox.vue'

export const slots: RecordSlot[] = [
  { at: 'notice', order: 10, view: SceneBox, when: (c) => c.record.scene, props: (c) => ({ scene: c.record.scene }) },
  { at: 'tab', order: 10, view: PhoneIncident, when: (c) => c.record.response, props: (c) => ({ record: c.record, onDone: c.reload }) },
]
