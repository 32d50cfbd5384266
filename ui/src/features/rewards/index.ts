import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'rewards',
    module: 'rewards',
    title: { zh: '奖补', en: 'Rewards' },
    at: ['figures'],
    order: 6,
    initials: 'jb',
    also: '补贴',
    phone: true,
    manual: 'assessment#rewards',
    view: () => import('./RewardsView.vue'),
  },
]
