import { keptMatters } from '../../shared/offline/along'
import type { DaySlot } from '../../shared/slots/workbench'
import type { Action } from '../../shared/types'
import MatterButtons from './MatterButtons.vue'

export const slots: DaySlot[] = [{
  at: 'buttons', order: 10, view: MatterButtons,
  props: ({ record }) => ({ record, onAsk: (a: Action) => { location.hash = `r/${record?.id}/${a.step}` }, onDone: keptMatters.remember }),
}]
