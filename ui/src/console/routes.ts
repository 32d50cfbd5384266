import type { RouteRecordRaw } from 'vue-router'
import { pages, type Page } from '../shared/features'
import { ownPages, workbenchPage } from './frame/pages'
import WorkbenchView from './views/WorkbenchView.vue'

const routeOf = (page: Page): RouteRecordRaw => ({
  path: `/${page.path}${page.more ?? ''}`,
  name: page.path,
  component: page.phone ? async () => (await Promise.all([import('./FeaturePage.vue'), page.view()]))[0] : page.view,
  props: page.phone ? { page } : undefined,
  meta: { page },
})

// What everybody opens first comes with the console, the others when asked for.
export const routes: RouteRecordRaw[] = [
  { path: '/', alias: '/workbench', component: WorkbenchView, meta: { page: workbenchPage } },
  ...[...ownPages, ...pages].map(routeOf),
  ...['/leader', '/overview', '/analysis'].map((path) => ({ path, redirect: '/brief' })),
  { path: '/search', redirect: (to) => ({ path: '/records', query: to.query }) },
  { path: '/map', redirect: (to) => ({ path: '/records', query: { ...to.query, show: 'map' } }) },
  { path: '/:rest(.*)', redirect: '/' },
]
