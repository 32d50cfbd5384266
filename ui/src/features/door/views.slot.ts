import { later } from '../../shared/later'
import type { ViewSlot } from '../../shared/slots/views'
import { t } from './words'

export const slots: ViewSlot[] = [{
  id: 'tickets',
  order: 10,
  title: () => t('ticketView'),
  filter: { source: 'hotline', open: 'true' },
  when: (session) => session.ownsDesk,
  menu: true,
  module: 'tickets',
  tools: [later(() => import('./TicketTools.vue'))],
  action: later(() => import('./TicketAction.vue')),
  about: 'tickets',
}]
