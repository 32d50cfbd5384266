import type { Page } from '../../shared/features'
import { useDecisions } from '../../shared/stores/decisions'

export const pages: Page[] = [
  {
    path: 'decisions',
    title: { zh: '断网冲突', en: 'Conflicts' },
    at: ['workbench', 'approvals'],
    order: 5,
    initials: 'dwct',
    count: () => useDecisions().count,
    may: () => !!(useDecisions().list?.items.length || useDecisions().count),
    manual: 'offline#afterwards',
    view: () => import('./DecisionsView.vue'),
  },
]
