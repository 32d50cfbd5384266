import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../shared/base.css'
import './theme.css'
import './layout.css'
import { ApiError, sentence } from '../shared/api'
import { renewed } from '../shared/app'
import { languageReady } from '../shared/i18n'
import { connected } from '../shared/live'
import { pinia } from '../shared/pinia'
import { unheard } from '../shared/resource'
import App from './App.vue'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory('/app'),
  routes,
  scrollBehavior: (to, from, saved) => saved ?? (to.path !== from.path && !to.hash && { top: 0 }),
})
const load = (path: string) => location.assign(router.resolve(path).href)
// After an upgrade of the box the next page is one of the new release.
router.beforeEach((to) => {
  if (!renewed.value) return true
  load(to.fullPath)
  return false
})
// A part of the console is gone from the box: once more from the beginning.
router.onError((_, to) => {
  if (!connected.value || Date.now() - Number(sessionStorage.getItem('begun')) < 30_000) return
  sessionStorage.setItem('begun', String(Date.now()))
  load(to.fullPath)
})
const app = createApp(App).use(pinia).use(router)
app.config.errorHandler = (e) => {
  if (e instanceof ApiError) unheard.value = sentence(e)
  else console.error(e)
}
router.afterEach(() => { unheard.value = '' })
void languageReady.then(() => app.mount('#app'))
