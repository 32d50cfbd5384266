import type { DaySlot } from '../../shared/slots/workbench'
import CardButtons from './CardButtons.vue'

export const slots: DaySlot[] = [{ at: 'buttons', order: 10, view: CardButtons, props: ({ record }) => ({ record }) }]
