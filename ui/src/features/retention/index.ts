import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'retention',
    title: { zh: '到期档案鉴定', en: 'Retention review' },
    at: ['matters', 'audit'],
    unlisted: true,
    initials: 'dqdajd',
    also: '保管期满 销毁',
    may: (session) => session.has('leader', 'justice_officer', 'audit_admin'),
    manual: 'personal-data#the-yearly-retention-review',
    view: () => import('./RetentionView.vue'),
  },
]
