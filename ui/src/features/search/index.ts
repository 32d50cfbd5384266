import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'search',
    title: { zh: '搜索', en: 'Search' },
    at: [],
    manual: 'find',
    view: () => import('./SearchView.vue'),
  },
]
