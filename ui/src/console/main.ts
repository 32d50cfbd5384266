import { createApp } from 'vue'
import { createRouter, createWebHistory, type RouteLocationNormalized } from 'vue-router'
import '../shared/base.css'
import './layout.css'
import { renewed } from '../shared/app'
import { followDemoLink } from '../shared/demolink'
import { languageReady } from '../shared/i18n'
import { connected } from '../shared/live'
import { beginWork, tracked } from '../shared/pending'
import { pinia } from '../shared/pinia'
import { unheard } from '../shared/resource'
import { reportUnhandled } from '../shared/unhandled'
import App from './App.vue'
import { routes } from './routes'

const signedIn = followDemoLink() // It changes the address, which the router reads next.
const router = createRouter({
  history: createWebHistory('/app'),
  routes,
  scrollBehavior: (to, from, saved) => saved ?? (to.path !== from.path && !to.hash && { top: 0 }),
})
const load = (path: string) => location.assign(router.resolve(path).href)
const navigations = new WeakMap<object, () => void>()
const endNavigation = (to: RouteLocationNormalized) => navigations.get(to.redirectedFrom ?? to)?.()
router.beforeEach((to) => {
  endNavigation(to)
  navigations.set(to.redirectedFrom ?? to, beginWork('navigation'))
})
router.afterEach(endNavigation)
// After an upgrade of the box the next page is one of the new release.
router.beforeEach((to) => {
  if (!renewed.value) return true
  load(to.fullPath)
  return false
})
// A part of the console is gone from the box: once more from the beginning.
router.onError((e, to) => {
  endNavigation(to)
  reportUnhandled(e)
  if (!connected.value || Date.now() - Number(sessionStorage.getItem('begun')) < 30_000) return
  sessionStorage.setItem('begun', String(Date.now()))
  load(to.fullPath)
})
const app = createApp(App).use(pinia).use(router)
app.config.errorHandler = reportUnhandled
router.afterEach(() => { unheard.value = '' })
void tracked('start', Promise.all([signedIn, languageReady])).then(() => app.mount('#app'))
