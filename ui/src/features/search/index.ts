import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'search',
    title: { zh: '搜索', en: 'Search' },
    at: 'matters',
    place: 1,
    icon: 'Search',
    initials: 'ss',
    may: (session) => !session.isAdmin,
    view: () => import('./SearchView.vue'),
  },
]
