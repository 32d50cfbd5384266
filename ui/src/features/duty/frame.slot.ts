import type { FrameSlot } from '../../shared/slots/frame'
import SheetOffer from './SheetOffer.vue'

export const slots: FrameSlot[] = [{ at: 'overlay', order: 10, view: SheetOffer }]
