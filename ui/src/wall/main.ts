import { createApp } from 'vue'
import { languageReady } from '../shared/i18n'
import { tracked } from '../shared/pending'
import { fitScreen } from './frame'
import WallApp from './WallApp.vue'
import './wall.css'
import './panels.css'
import './brief.css'
import './map.css'

fitScreen()
void tracked('start', languageReady).then(() => createApp(WallApp).mount('#app'))
