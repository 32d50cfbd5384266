import type { DaySlot } from '../../shared/slots/workbench'
import SceneBox from './SceneBox.vue'

export const slots: DaySlot[] = [
  { at: 'scene', order: 10, view: SceneBox, when: ({ row }) => row?.scene, props: ({ row }) => ({ scene: row?.scene, brief: true }) },
]
