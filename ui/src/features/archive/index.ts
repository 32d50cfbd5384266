import type { Page } from '../../shared/features'

export const pages: Page[] = [
  {
    path: 'archive',
    title: { zh: '县级调解档案库', en: 'Mediation archive' },
    at: ['cases', 'matters'],
    order: 8,
    initials: 'dak',
    may: (session) => !!session.session?.box.county && session.has('county_officer', 'leader', 'justice_officer', 'mediator'),
    manual: 'archive',
    view: () => import('./ArchiveView.vue'),
  },
  {
    path: 'admin/archive',
    title: { zh: '县级调解档案库', en: 'Mediation archive' },
    at: ['county'],
    order: 2,
    initials: 'dak',
    may: (session) => !!session.session?.box.county && session.has('system_admin'),
    manual: 'archive',
    view: () => import('./ArchiveView.vue'),
  },
]
