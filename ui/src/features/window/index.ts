import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'admin/window',
    module: 'window',
    title: { zh: '群众窗口', en: 'Portal' },
    at: ['systems'],
    order: 3,
    initials: 'qzck',
    also: '二维码 qr',
    may: (session) => session.has('system_admin'),
    manual: 'portal',
    view: () => import('./WindowView.vue'),
  },
  {
    path: 'window',
    module: 'window',
    title: { zh: '群众窗口', en: 'Portal' },
    at: ['settings'],
    order: 2,
    initials: 'qzck',
    also: '二维码 qr',
    may: (session) => session.ownsDesk && !session.has('system_admin'),
    manual: 'portal',
    view: () => import('./WindowView.vue'),
  },
]
