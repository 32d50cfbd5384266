import type { Link, Page } from '../../shared/features'
import { registerLink } from '../../shared/registerlink'

export const pages: Page[] = [
  {
    path: 'rounds',
    module: 'rounds',
    title: { zh: '巡查排查', en: 'Field work' },
    at: ['rounds', 'duty'],
    order: 6,
    initials: 'xcpc',
    may: (session) => session.has('duty_officer', 'leader', 'station_officer', 'justice_officer', 'village_cadre'),
    manual: 'field#planned-work',
    view: () => import('./RoundsView.vue'),
  },
]

export const links = (): Link[] => [
  ...registerLink('work_plan', { at: ['rounds'], order: 7, module: 'rounds' }),
]
