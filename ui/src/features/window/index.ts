import type { Page } from '../../shared/features'

const shared = {
  title: { zh: '群众窗口', en: 'Public window' },
  icon: 'ChatLineSquare' as const,
  initials: 'qzck',
  manual: 'window',
  view: () => import('./WindowView.vue'),
}

export const pages: Page[] = [
  { ...shared, path: 'admin/window', at: 'admin', place: 5, may: (session) => session.has('system_admin') },
  { ...shared, path: 'window', at: 'matters', place: 6, may: (session) => session.has('duty_officer', 'leader') },
]
