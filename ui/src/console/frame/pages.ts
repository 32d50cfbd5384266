// The pages that the console brings itself, described as features describe theirs.
import type { Link, Page } from '../../shared/features'
import { useSession } from '../../shared/stores/session'
import { useWorkbench } from '../../shared/stores/workbench'
import { nameOf } from './places'
import { t, type Key } from './words'

/** Reads the title whenever it is shown, so that it follows the language and the person. */
const titled = (text: () => string) => ({ get zh() { return text() }, get en() { return text() } })
const named = (key: Key) => titled(() => t(key))

/** The workbench comes with the console's first chunk, so routes.ts gives it its view. */
export const workbenchPage: Omit<Page, 'view'> = {
  path: 'workbench',
  title: named('place.workbench'),
  at: ['workbench', 'approvals'],
  order: 2,
  initials: 'gzt',
  count: () => useWorkbench().waiting,
  manual: 'workbench',
}

export const ownPages: Page[] = [
  {
    path: 'approvals',
    title: named('place.approvals'),
    at: ['approvals'],
    order: 1,
    initials: 'dwsp',
    count: () => useWorkbench().approvals,
    manual: 'workbench#my-approvals',
    view: () => import('../../inbox/ApprovalsView.vue'),
  },
  {
    path: 'records',
    title: titled(() => nameOf('matters', useSession())),
    at: ['matters'],
    order: 1,
    initials: 'sx',
    manual: 'find',
    view: () => import('../views/RecordsView.vue'),
  },
  {
    path: 'contacts',
    title: named('place.directory'),
    at: ['contacts'],
    order: 1,
    initials: 'txl',
    manual: 'workbench#finding-pages-and-telephones',
    view: () => import('./ContactsView.vue'),
  },
  { path: 'new', more: '/:kind?', title: named('frame.new'), at: [], manual: 'call', view: () => import('../views/NewView.vue') },
  { path: 'r', more: '/:id', title: named('place.matters'), at: [], manual: 'matter', view: () => import('../views/RecordView.vue') },
]

export const ownLinks = (): Link[] => [
  { path: 'records', title: named('find.export'), at: ['matters'], unlisted: true, initials: 'dc', also: t('find.exportAlso') },
]
