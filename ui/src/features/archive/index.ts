import type { Page } from '../../shared/features'

const inCounty: NonNullable<Page['may']> = (s) => !!s.session?.box.county
const archive: Omit<Page, 'path' | 'at' | 'place' | 'may'> = {
  title: { zh: '县级调解档案库', en: 'Mediation archive' },
  icon: 'FolderOpened',
  initials: 'dak',
  manual: 'mediation',
  view: () => import('./ArchiveView.vue'),
}

export const pages: Page[] = [
  {
    ...archive, path: 'archive', at: 'matters', place: 5,
    may: (s) => inCounty(s) && s.has('county_officer', 'leader', 'justice_officer'),
  },
  { ...archive, path: 'admin/archive', at: 'admin', place: 6, may: (s) => inCounty(s) && s.has('system_admin') },
]
