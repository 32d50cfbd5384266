import type { Page } from '../../shared/features'

export const pages: Page[] = [{
  path: 'rewards',
  title: { zh: '奖补', en: 'Rewards' },
  at: 'figures',
  place: 6,
  icon: 'Coin',
  initials: 'jb',
  may: (session) => !session.isAdmin,
  phone: true,
  manual: 'assessment',
  view: () => import('./RewardsView.vue'),
}]
