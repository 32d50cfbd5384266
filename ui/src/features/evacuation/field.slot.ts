import { later } from '../../shared/later'
import type { FieldSlot } from '../../shared/slots/field'

export const slots: FieldSlot[] = [{
  at: 'below', order: 1, view: later(() => import('./HouseholdPreview.vue')),
  when: ({ path, text }) => path === 'households' && text, props: ({ text }) => ({ text }),
}]
