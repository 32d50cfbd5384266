import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/systems',
    module: 'systems',
    title: { zh: '外部系统', en: 'Other systems' },
    at: ['systems'],
    order: 1,
    initials: 'wbxt',
    also: '接口 密钥 12345 api key',
    may: (session) => session.has('system_admin'),
    manual: 'systems',
    view: () => import('./SystemsView.vue'),
  },
  {
    path: 'systems',
    module: 'systems',
    title: { zh: '外部系统', en: 'Other systems' },
    at: ['settings'],
    order: 4,
    initials: 'wbxt',
    may: (session) => session.ownsDesk && !session.has('system_admin'),
    manual: 'systems#what-goes-out',
    view: () => import('./SystemsView.vue'),
  },
  {
    path: 'sensors',
    module: 'sensors',
    title: { zh: '监测预警', en: 'Sensors' },
    at: ['duty', 'rounds'],
    order: 8,
    initials: 'jcyj',
    also: '水位 雨量 感知设备',
    may: (session) => session.runsDesk || session.has('station_officer'),
    manual: 'emergency#sensors',
    view: () => import('./SensorsView.vue'),
  },
]
