import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'registers',
    title: { zh: '台账', en: 'Registers' },
    at: 'matters',
    place: 4,
    icon: 'Notebook',
    initials: 'tz',
    may: (session) => !session.isAdmin,
    manual: 'registers',
    view: () => import('./RegistersView.vue'),
  },
  {
    path: 'map',
    title: { zh: '地图', en: 'Map' },
    at: 'matters',
    place: 3,
    icon: 'Place',
    initials: 'dt',
    may: (session) => !session.isAdmin,
    manual: 'registers',
    view: () => import('./MapView.vue'),
  },
  {
    path: 'admin/registers',
    title: { zh: '台账设置', en: 'Own registers' },
    at: 'admin',
    place: 5,
    icon: 'SetUp',
    initials: 'tzsz',
    may: (session) => session.has('system_admin'),
    manual: 'registers',
    view: () => import('./FormView.vue'),
  },
]
