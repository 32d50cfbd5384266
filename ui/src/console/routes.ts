import type { RouteRecordRaw } from 'vue-router'
import { pages, type Page } from '../shared/features'
import WorkbenchView from './views/WorkbenchView.vue'

/** featured is the page of an ability that lives in a folder of its own. */
const featured = (page: Page): RouteRecordRaw => ({
  path: `/${page.path}${page.more ?? ''}`,
  component: page.phone ? async () => (await Promise.all([import('./FeaturePage.vue'), page.view()]))[0] : page.view,
  props: page.phone ? { page } : undefined,
  meta: { page },
})

// What everybody opens first comes with the console, the others when asked for.
export const routes: RouteRecordRaw[] = [
  { path: '/', component: WorkbenchView },
  { path: '/new/:kind?', name: 'new', component: () => import('./views/NewView.vue') },
  { path: '/records', component: () => import('./views/RecordsView.vue') },
  { path: '/r/:id', component: () => import('./views/RecordView.vue') },
  { path: '/admin', component: () => import('./views/AdminHome.vue') },
  ...pages.map(featured),
  { path: '/:rest(.*)', redirect: '/' },
]
